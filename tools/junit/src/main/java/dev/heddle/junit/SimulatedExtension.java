package dev.heddle.junit;

import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Runs a test method annotated with {@link Simulated} under Heddle instead of calling it directly. */
final class SimulatedExtension implements BeforeTestExecutionCallback, InvocationInterceptor {
    private static final ExtensionContext.Namespace VERDICTS =
            ExtensionContext.Namespace.create(SimulatedExtension.class);

    /** Runs the executions here, because in the interceptor they would count toward the test's timeout. */
    @Override
    public void beforeTestExecution(ExtensionContext context) {
        announce(context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
        interceptTestMethod(invocation, method, context);
    }

    private static void announce(ExtensionContext context) {
        Class<?> type = context.getRequiredTestClass();
        String name = context.getRequiredTestMethod().getName();
        while (HeddleEngine.isInner(type)) {
            name = type.getSimpleName() + "." + name;
            type = type.getEnclosingClass();
        }
        String test = name;
        // The build may have excluded the other tests in the class, so only this one may run without Heddle.
        List<TestVerdict> own = verdicts(type, test, context).stream()
                .filter(verdict -> TestSelection.method(verdict.test()).equals(test)
                        || verdict.test().equals(TestProgress.FIXTURE) || verdict.isMissing())
                .toList();
        Class<?> outer = type;
        TestVerdict worst = once(List.of(outer, test), context,
                () -> EmbeddedSuite.withAcceptedTestsRun(outer, List.of(test), own)).stream()
                .min(Comparator.comparing(TestVerdict::status))
                .orElseThrow(() -> new TestAbortedException("the schedule being replayed belongs to another test"));
        if (worst.failsBuild()) {
            throw EmbeddedSuite.failure(worst);
        } else if (!worst.hasPassed()) {
            throw new TestAbortedException(String.join(System.lineSeparator(), worst.lines()));
        }
    }

    /** Runs an annotated method on its own, and an annotated class once for all its methods. */
    private static List<TestVerdict> verdicts(Class<?> type, String test, ExtensionContext context) {
        Optional<Simulated> ofMethod = AnnotationSupport.findAnnotation(context.getTestMethod(), Simulated.class);
        List<String> tests = ofMethod.isPresent() ? List.of(test) : List.of();
        int executions = ofMethod.or(() -> AnnotationSupport.findAnnotation(type, Simulated.class))
                .map(Simulated::executions).orElse(InterleavingPlan.EXECUTIONS);
        return once(new TestSelection(type.getName(), tests), context, () -> EmbeddedSuite.simulate(
                type, tests, executions, name -> context.getConfigurationParameter(name).orElse(null)));
    }

    // JUnit 5 lacks the method that replaces the deprecated one.
    @SuppressWarnings({"unchecked", "deprecation"})
    private static List<TestVerdict> once(Object key, ExtensionContext context, Supplier<List<TestVerdict>> run) {
        return (List<TestVerdict>) context.getRoot().getStore(VERDICTS).getOrComputeIfAbsent(key, any -> run.get());
    }
}
