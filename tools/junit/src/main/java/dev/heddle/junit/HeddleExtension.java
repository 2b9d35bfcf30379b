package dev.heddle.junit;

import dev.heddle.runner.check.CallingTest;
import dev.heddle.runner.check.CheckSettings;
import dev.heddle.runner.check.ScenarioName;
import dev.heddle.runner.check.StaleScheduleException;
import dev.heddle.runner.check.TestCase;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** Provides the test cases of a method with {@link HeddleTest}. */
final class HeddleExtension implements TestTemplateInvocationContextProvider {
    /** The elements of the annotation that are not named like a setting. */
    private static final Set<String> NO_SETTINGS = Set.of("value", "method", "withoutFaults", "settings");

    /** The suffix of an element whose setting is a duration. */
    private static final String SECONDS = "Seconds";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), HeddleTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        HeddleTest test = AnnotationSupport.findAnnotation(method, HeddleTest.class).orElseThrow();
        Class<?> type = context.getRequiredTestClass();
        String scenario = (test.value() == void.class ? type : test.value()).getName();
        return check(test).cases(new ScenarioName(scenario, test.method()), type,
                CallingTest.ofMethod(type.getName(), method.getName()),
                name -> context.getConfigurationParameter(name).orElse(null))
                .stream().map(CaseInvocation::new);
    }

    /** Returns the settings of an annotation. An element is named like its setting, and is unset by default. */
    private static CheckSettings check(HeddleTest test) {
        CheckSettings check = new CheckSettings();
        if (test.withoutFaults()) {
            check.faults();
        }
        for (Method element : HeddleTest.class.getDeclaredMethods()) {
            String name = element.getName();
            Object value = ReflectionSupport.invokeMethod(element, test);
            if (NO_SETTINGS.contains(name) || Objects.deepEquals(value, element.getDefaultValue())) {
                continue;
            } else if (name.endsWith(SECONDS)) {
                check.set(name.substring(0, name.length() - SECONDS.length()), Duration.ofSeconds((Long) value));
            } else {
                check.set(name, value instanceof Object[] several ? several : new Object[] {value});
            }
        }
        Stream.of(test.settings()).forEach(check::assign);
        return check;
    }

    /** A case as an invocation of the test method. The case runs before the method's body. */
    private record CaseInvocation(TestCase heddle) implements TestTemplateInvocationContext, InvocationInterceptor {
        @Override
        public String getDisplayName(int invocationIndex) {
            return heddle.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            try {
                heddle.run();
            } catch (StaleScheduleException stale) {
                invocation.skip();
                throw new TestAbortedException(stale.getMessage(), stale);
            } catch (Throwable e) {
                invocation.skip();
                throw e;
            }
            invocation.proceed();
        }
    }
}
