package dev.heddle.junit;

import dev.heddle.runner.check.CallingTest;
import dev.heddle.runner.check.CheckSettings;
import dev.heddle.runner.check.ScenarioName;
import dev.heddle.runner.check.StaleScheduleException;
import dev.heddle.runner.check.TestCase;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Provides the test cases of a method with {@link HeddleTest}. */
final class HeddleExtension implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), HeddleTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        HeddleTest test = AnnotationSupport.findAnnotation(method, HeddleTest.class).orElseThrow();
        CheckSettings check = check(test).overriddenBy(name -> context.getConfigurationParameter(name).orElse(null));
        Class<?> type = context.getRequiredTestClass();
        String scenario = (test.value() == void.class ? type : test.value()).getName();
        return check.cases(new ScenarioName(scenario, test.method()), type,
                CallingTest.ofMethod(type.getName(), method.getName()))
                .stream().map(CaseInvocation::new);
    }

    private static CheckSettings check(HeddleTest test) {
        CheckSettings check = new CheckSettings();
        if (test.faults().length > 0 || test.withoutFaults()) {
            check.faults(test.faults());
        }
        return check.seed(test.seed()).executions(test.executions()).time(test.time()).nodes(test.nodes())
                .network(test.network()).timing(test.timing()).latency(test.latency()).beginsAt(test.beginsAt())
                .bugs(test.bugs())
                .options(test.options()).invariants(test.invariants())
                .skipInvariants(test.skipInvariants()).strategy(test.strategy())
                .maxDeliveries(test.maxDeliveries()).minimizeTime(test.minimizeTime())
                .jobs(test.jobs()).corpus(test.corpus());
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
