package dev.heddle.runner.suite;

import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.strategy.DelayLimit;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.system.suite.Symptom;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.suite.ThreadProblem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a set of tests, with its results.
 *
 * @param failures the failures by test name
 * @param steps the number of steps that the execution took
 * @param fingerprint a hash of the step sequence and the preemption locations
 * @param points the choice points that a search execution recorded or used
 * @param unreached a scheduled preemption whose location was never reached, or null
 * @param throttled true if busy code was slowed down, so that failures may be false alarms, and may not replay
 */
record SuiteExecution(
        Interleaving interleaving, TestProgress progress, Map<String, TestFailure> failures, long steps,
        long fingerprint,
        ClassChoicePoints points, @Nullable Preempt unreached, boolean throttled) {

    SuiteExecution with(ClassChoicePoints other) {
        return new SuiteExecution(interleaving, progress, failures, steps, fingerprint, other, unreached, throttled);
    }

    SuiteExecution asThrottled() {
        return new SuiteExecution(interleaving, progress, failures, steps, fingerprint, points, unreached, true);
    }

    /** Returns the longest delay that these tests have to expect on a busy machine, in nanoseconds. */
    long maxDelayNanos() {
        return DelayLimit.ofBusyMachine(progress.jvms().size());
    }

    /**
     * Returns the names of the checks that failed or were unsupported. Omits waiting threads, which are mostly idle
     * workers; {@link ThreadWarnings} confirms them with a replay.
     */
    List<String> problems() {
        Stream<String> ofThreads = progress.threadProblems().stream().map(ThreadProblem::check)
                .filter(check -> !check.isAboutWaiting()).map(TestCheck::name);
        return Stream.concat(tests().stream().filter(test -> failed(test) || uncontrolled(test) != null), ofThreads)
                .toList();
    }

    /** Returns true if a test passed. The fixture passes unless it reports a failure. */
    boolean passed(String test) {
        TestCheck check = TestCheck.named(test);
        if (check.isWarning()) {
            return passed(check.test()) && progress.threads().isPresent() && !failed(test);
        }
        TestResult result = progress.result(test);
        if (result == null) {
            return test.equals(TestProgress.FIXTURE) && progress.isComplete();
        }
        return result.status() == TestResult.Status.PASSED;
    }

    boolean failed(String test) {
        return failures.containsKey(test) || symptom(test).isPresent();
    }

    /** Returns the symptom that has failed the {@link TestCheck} with the given name, unless that names a test. */
    Optional<Symptom> symptom(String name) {
        TestCheck check = TestCheck.named(name);
        return check.isWarning() ? progress.problem(check).map(ThreadProblem::symptom) : Optional.empty();
    }

    /** Returns the failure of a test that has {@linkplain #failed failed}. */
    TestFailure failure(String test) {
        return symptom(test).map(Symptom::failure)
                .orElseGet(() -> Objects.requireNonNull(failures.get(test), "the test has not failed"));
    }

    /** Returns the reason why a test is unsupported, or null. */
    @Nullable
    UncontrolledBehavior rejection(String test) {
        return failed(test) || isInconclusive(test) ? null : uncontrolled(test);
    }

    /** Returns true if deviations led a test to a lock that Heddle does not simulate. The test is not to blame. */
    boolean isInconclusive(String test) {
        UncontrolledBehavior behavior = uncontrolled(test);
        return behavior != null && behavior.blockedThread().isPresent() && !interleaving.deviations().isEmpty();
    }

    /** Returns the limit that a failed test exceeded, or null. */
    @Nullable
    UncontrolledBehavior excess(String test) {
        return failed(test) ? uncontrolled(test) : null;
    }

    /** Returns the tests that have exceeded a limit on their work. */
    List<String> overLimit() {
        return tests().stream().filter(this::isOverLimit).toList();
    }

    /** Returns true if a test has exceeded a limit on its work. */
    boolean isOverLimit(String test) {
        UncontrolledBehavior excess = excess(test);
        return excess != null && !excess.isDeadlock();
    }

    /** Returns the {@link #rejection} or the {@link #excess} of a test, or null. */
    @Nullable
    UncontrolledBehavior uncontrolled(String test) {
        TestResult result = progress.result(test);
        return result == null ? null : result.uncontrolled();
    }

    boolean hasUncontrolledTest() {
        return tests().stream().anyMatch(test -> uncontrolled(test) != null);
    }

    /** Returns true for a concurrent test, and for any test if only the fixture is concurrent. */
    boolean isConcurrent(String test) {
        Set<String> concurrent = progress.concurrentTests();
        return concurrent.isEmpty() ? progress.isConcurrent() : TestRoster.covers(concurrent, test);
    }

    /** Returns the fewest tests that can run instead of this execution's, if only one of them matters. */
    TestSelection narrowedTo(String test) {
        return progress.isMultiJvm() ? interleaving.selection() : interleaving.selection().with(List.of(test));
    }

    /** Returns the names of the tests that have a result, in the order in which they ran. */
    List<String> tests() {
        return List.copyOf(progress.results().keySet());
    }

    /** Returns true if a test failed with the same exception type, at the same line, as in another execution. */
    boolean failedAs(SuiteExecution other, String test) {
        return failed(test) && failure(test).violation().sameSignature(other.failure(test).violation());
    }

    /** Returns the first test that failed, unless it is the given test. */
    Optional<String> failedBefore(String test) {
        if (TestCheck.named(test).isWarning()) {
            return Optional.empty();
        }
        return failures.keySet().stream().findFirst().filter(first -> !first.equals(test));
    }
}
