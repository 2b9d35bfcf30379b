package dev.heddle.runner.suite;

import dev.heddle.harness.suite.TestFailure;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestResult.Status;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.suite.TestVerdict.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Revises verdicts by running their tests on the plain runtime. */
final class PlainResults {
    /** The real time that a test may take if its result counts. It may have to download and start a container. */
    private static final Duration LIMIT_IF_COUNTED = Duration.ofMinutes(10);

    private static final Duration LIMIT_OF_COMPARISON = Duration.ofSeconds(30);

    private final Runs runs;

    /** The runs on the plain runtime; see {@link PlainRun#run}. */
    interface Runs {
        Map<String, PlainRun.Result> run(TestSelection selection, String reason, Duration limit);
    }

    PlainResults(Runs runs) {
        this.runs = runs;
    }

    /**
     * Tells for each test that fails in all orders if it passes on the plain runtime. A test that exceeds a limit only
     * in Heddle is no livelock, and is rejected.
     */
    List<TestVerdict> compared(ClassRun.Result run) {
        return revised(run.verdicts(), verdict -> run.comparable().contains(verdict.test()), LIMIT_OF_COMPARISON,
                "to see if the failure occurs there too", (verdict, plain) -> {
                    if (plain == null || plain.status() == Status.SKIPPED) {
                        return noting(verdict, "It could not be compared with the plain runtime.");
                    } else if (plain.status() == Status.FAILED) {
                        return noting(verdict, "It does not pass on the plain runtime either.");
                    }
                    return run.overLimit().contains(verdict.test())
                            ? rejected(verdict)
                            : noting(verdict, "It passes on the plain runtime, so the difference is probably"
                                    + " Heddle's own.");
                });
    }

    private static TestVerdict rejected(TestVerdict overLimit) {
        List<String> details =
                overLimit.details().stream().map(line -> line.replace(TestFailure.LIVELOCK + ": ", "")).toList();
        return overLimit.with(Kind.REJECTED, "exceeds a limit of Heddle, but passes on the plain runtime", details);
    }

    private static TestVerdict noting(TestVerdict verdict, String line) {
        return verdict.with(verdict.outcome(), verdict.message(),
                Stream.concat(verdict.details().stream(), Stream.of(line)).toList());
    }

    /** Gives each rejected test its result on the plain runtime, for builds that have no other run of their tests. */
    List<TestVerdict> withRejectedTestsRun(List<TestVerdict> verdicts) {
        // The tests of a rejected fixture are rejected too, and their results include the fixture's.
        boolean hasTests = verdicts.stream().anyMatch(verdict -> isRejected(verdict) && !isFixture(verdict));
        List<TestVerdict> tests =
                verdicts.stream().filter(verdict -> !(hasTests && isRejected(verdict) && isFixture(verdict))).toList();
        return revised(tests, PlainResults::isRejected, LIMIT_IF_COUNTED,
                "because Heddle has rejected it; that result counts", PlainResults::counted);
    }

    private static boolean isRejected(TestVerdict verdict) {
        return verdict.outcome() == Kind.REJECTED;
    }

    private static boolean isFixture(TestVerdict verdict) {
        return verdict.test().equals(TestProgress.FIXTURE);
    }

    private static TestVerdict counted(TestVerdict rejected, PlainRun.Result plain) {
        Kind outcome = plain == null || plain.status() == Status.FAILED ? Kind.FAILED
                : plain.status() == Status.PASSED ? Kind.PASSED : Kind.SKIPPED;
        return new TestVerdict(rejected.className(), rejected.test(), outcome, rejected.executions(),
                "on the plain runtime; in Heddle it " + rejected.message(),
                plain == null ? List.of("its JVM has ended before the test") : plain.failure(), null);
    }

    /** @param revision gets a selected verdict and its result, which is null if the test has none */
    private List<TestVerdict> revised(List<TestVerdict> verdicts, Predicate<TestVerdict> selected, Duration limit,
            String reason, BiFunction<TestVerdict, PlainRun.Result, TestVerdict> revision) {
        List<String> tests = verdicts.stream().filter(selected).map(TestVerdict::test).toList();
        if (tests.isEmpty()) {
            return verdicts;
        }
        // If the fixture is rejected before the framework has named any test, the whole class is rejected.
        TestSelection selection = new TestSelection(
                verdicts.get(0).className(), tests.contains(TestProgress.FIXTURE) ? List.of() : tests);
        Map<String, PlainRun.Result> results = runs.run(selection, reason, limit);
        return verdicts.stream().map(verdict ->
                selected.test(verdict) ? revision.apply(verdict, worst(results, verdict.test())) : verdict).toList();
    }

    /**
     * Returns the worst result among the fixture and all invocations of a test's method, or null. Heddle may know only
     * the first invocations of a method that it has rejected.
     */
    private static PlainRun.Result worst(Map<String, PlainRun.Result> results, String test) {
        return results.keySet().stream()
                .filter(name -> name.equals(TestProgress.FIXTURE) || test.equals(TestProgress.FIXTURE)
                        || TestSelection.method(name).equals(TestSelection.method(test)))
                .map(results::get).max(Comparator.comparing(PlainRun.Result::status)).orElse(null);
    }
}
