package dev.heddle.system.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.support.library.SpecialCase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Combines the results that the JVMs of a {@link MultiJvmSpec} report into one result for each test.
 *
 * <p>A test ends when each JVM has finished it or has exited. It fails if it has failed in any JVM. The tests after a
 * failure count as skipped, because each depends on the earlier ones, and the JVMs disagree on their barriers.
 */
public final class MultiJvmResults {
    private final TestProgress combined;
    private final List<String> running;
    /** The results of the tests that have not ended yet. Tests and results are in the order of their reports. */
    private final Map<String, List<TestResult>> open = new LinkedHashMap<>();
    private boolean hasFailed;

    /** @param combined receives one result for each test of the JVMs that it {@linkplain TestProgress#jvms names} */
    public MultiJvmResults(TestProgress combined) {
        this.combined = combined;
        running = new ArrayList<>(combined.jvms());
    }

    /** Returns the object to which the test framework in one JVM reports. */
    public TestProgress progressOf(String jvm) {
        TestProgress own = new TestProgress(() -> 0);
        own.onResult((test, result) -> add(MultiJvmSpec.commonName(test), result.in(jvm)));
        return own;
    }

    private void add(String test, TestResult result) {
        // The threads of a JVM keep running while its shutdown hooks do, but its exit status is already decided.
        if (running.contains(result.jvm())) {
            open.computeIfAbsent(test, any -> new ArrayList<>()).add(result);
            endFinishedTests();
        }
    }

    /** Records that the framework has run or listed all tests in a JVM. */
    public void returned(String jvm, TestProgress own) {
        own.planned().forEach(test -> combined.listed(MultiJvmSpec.commonName(test), own.tags(test)));
        running.remove(jvm);
        endFinishedTests();
    }

    /**
     * Records that a JVM exits before its framework has returned, as it does if the conductor tells it to. Only the
     * status counts then, as in a real build: a JVM that is removed may fail at a barrier before it exits.
     */
    public void exited(String jvm, int status, boolean orderly) {
        if (!running.remove(jvm)) {
            return;
        }
        if (status == 0) {
            open.values().forEach(results -> results.removeIf(result -> isFailureIn(jvm, result)));
        } else {
            combined.exits(new FailedExit(status, orderly));
        }
        endFinishedTests();
    }

    private static boolean isFailureIn(String jvm, TestResult result) {
        return result.jvm().equals(jvm) && result.status() == TestResult.Status.FAILED;
    }

    /** Ends the tests that some JVMs have reported, because the others never will. */
    public void abandon() {
        running.clear();
        endFinishedTests();
    }

    /** Returns true if a test has failed in some JVM, and not only because that JVM has waited for the others. */
    public boolean hasFailure() {
        return hasFailed || open.values().stream().flatMap(List::stream)
                .anyMatch(result -> result.status() == TestResult.Status.FAILED && !isWaitingForOthers(result));
    }

    /** Returns true if all JVMs have run their tests or have exited. */
    public boolean isComplete() {
        return running.isEmpty();
    }

    private void endFinishedTests() {
        for (String test : List.copyOf(open.keySet())) {
            List<TestResult> results = open.get(test);
            if (!results.stream().map(TestResult::jvm).toList().containsAll(running)) {
                return;
            }
            open.remove(test);
            end(test, results);
        }
    }

    private void end(String test, List<TestResult> results) {
        if (results.isEmpty()) {
            return;
        }
        if (hasFailed) {
            combined.skippedAfterFailure(test);
            return;
        }
        // The first of equal results is kept.
        TestResult decisive = results.stream().max(Comparator.comparing(TestResult::status)
                .thenComparing(result -> !isWaitingForOthers(result))).orElseThrow();
        combined.finished(test, decisive);
        hasFailed = combined.results().values().stream()
                .anyMatch(result -> result.status().compareTo(TestResult.Status.FAILED) >= 0);
    }

    /** Returns true for a failure at a barrier, which is usually the consequence of a failure in another JVM. */
    private static boolean isWaitingForOthers(TestResult result) {
        return result.thrown() != null && CauseChain.anyMatch(result.thrown(), cause -> Stream
                .of(cause.getStackTrace()).anyMatch(frame -> SpecialCase.CONDUCTOR.appliesTo(frame.getClassName())));
    }
}
