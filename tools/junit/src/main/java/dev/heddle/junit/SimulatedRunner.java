package dev.heddle.junit;

import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.verdict.TestVerdict;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.AssumptionViolatedException;
import org.junit.Test;
import org.junit.runner.Description;
import org.junit.runner.Runner;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.manipulation.Filterable;
import org.junit.runner.manipulation.NoTestsRemainException;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunNotifier;

/**
 * The counterpart of {@link Simulated} for JUnit 4, ScalaTest and MUnit classes:
 * {@code @RunWith(SimulatedRunner.class)}.
 */
public final class SimulatedRunner extends Runner implements Filterable {
    private final Class<?> type;

    /**
     * The selected test methods. Empty if the class has no JUnit 4 methods, in which case its tests are not known yet.
     */
    private List<String> methods;
    private boolean filtered;

    /** Called by JUnit. */
    public SimulatedRunner(Class<?> type) {
        this.type = type;
        methods = Stream.of(type.getMethods()).filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName).sorted().toList();
    }

    @Override
    public Description getDescription() {
        Description suite = Description.createSuiteDescription(type);
        methods.forEach(method -> suite.addChild(Description.createTestDescription(type, method)));
        return suite;
    }

    @Override
    public void filter(Filter filter) throws NoTestsRemainException {
        List<String> kept = methods.stream()
                .filter(method -> filter.shouldRun(Description.createTestDescription(type, method))).toList();
        if (kept.isEmpty() && !methods.isEmpty()) {
            throw new NoTestsRemainException();
        }
        filtered |= kept.size() < methods.size();
        methods = kept;
    }

    @Override
    public void run(RunNotifier notifier) {
        List<String> tests = filtered ? methods : List.of();
        for (TestVerdict verdict : EmbeddedSuite.judge(type, tests, InterleavingPlan.EXECUTIONS, System::getProperty)) {
            Description test = Description.createTestDescription(type, verdict.test());
            notifier.fireTestStarted(test);
            if (verdict.failsBuild()) {
                notifier.fireTestFailure(new Failure(test, EmbeddedSuite.failure(verdict)));
            } else if (!verdict.hasPassed()) {
                notifier.fireTestAssumptionFailed(
                        new Failure(test, new AssumptionViolatedException(verdict.headline())));
            }
            notifier.fireTestFinished(test);
        }
    }
}
