package dev.heddle.runner.suite;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Reason;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import dev.heddle.system.suite.TestSelection;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Revises verdicts by running their tests without Heddle. */
final class NormalResults {
    /**
     * The real-time limit for a test whose result without Heddle becomes its verdict. The test may have to download and
     * start a container.
     */
    private static final Duration LIMIT_IF_COUNTED = Duration.ofMinutes(10);

    private static final Duration LEAST_LIMIT_OF_COMPARISON = Duration.ofSeconds(30);

    private static final String COMPARISON = "to check whether it also fails there";

    private final Runs runs;

    /** The runs without Heddle; see {@link NormalRun#run}. */
    interface Runs {
        Map<String, NormalRun.Result> run(TestSelection selection, String reason, Duration limit);
    }

    NormalResults(Runs runs) {
        this.runs = runs;
    }

    /**
     * If a test fails under every schedule, reruns it without Heddle and adds that result to its verdict. A test that
     * exceeds a limit only under Heddle is not a livelock, and is reported as unsupported.
     */
    List<TestVerdict> compared(ClassVerdicts.Result run) {
        Duration limit = Collections.max(List.of(
                LEAST_LIMIT_OF_COMPARISON, Duration.ofNanos(Watchdog.Limit.ofManySteps("", "").nanos())));
        if (run.overLimit().containsKey(TestProgress.FIXTURE)) {
            return comparedFixture(run, limit);
        }
        return revised(run.verdicts(), verdict -> run.comparable().contains(verdict.test()),
                selection -> runs.run(selection, COMPARISON, limit),
                (verdict, results) -> compared(verdict, results, run, limit));
    }

    private TestVerdict compared(
            TestVerdict verdict, Map<String, NormalRun.Result> results, ClassVerdicts.Result run, Duration limit) {
        NormalRun.Result normal = worst(results, verdict.test());
        if (normal == null || normal.status() == TestResult.Status.SKIPPED) {
            return notingWhy(verdict, "It could not be compared with a run without Heddle.", results);
        }
        if (normal.timedOut()) {
            return noting(verdict, "It does not finish within " + limit.toSeconds() + " s without Heddle either.");
        }
        if (normal.status() == TestResult.Status.FAILED) {
            return noting(verdict, "It does not pass without Heddle either.");
        }
        if (!run.overLimit().containsKey(verdict.test())) {
            return noting(verdict, "It passes without Heddle, so the difference is probably caused by Heddle.");
        }
        if (results.containsKey(NormalRun.BUSY) && isBusyAlone(verdict, run, limit)) {
            return noting(verdict, "It passes without Heddle, but leaves a busy thread running.");
        }
        return rejected(verdict, run);
    }

    /** Returns true if this test, rather than another, left a busy thread in the run without Heddle. */
    private boolean isBusyAlone(TestVerdict verdict, ClassVerdicts.Result run, Duration limit) {
        if (run.comparable().size() == 1) {
            return true;
        }
        return runAlone(verdict, limit).containsKey(NormalRun.BUSY);
    }

    private Map<String, NormalRun.Result> runAlone(TestVerdict verdict, Duration limit) {
        return runs.run(new TestSelection(verdict.className(), List.of(verdict.test())), COMPARISON, limit);
    }

    /**
     * Reruns a fixture without Heddle after it exceeded a limit. It cannot run alone, so it runs with the first test.
     */
    private List<TestVerdict> comparedFixture(ClassVerdicts.Result run, Duration limit) {
        List<TestVerdict> verdicts = run.verdicts();
        Optional<TestVerdict> firstTest =
                verdicts.stream().filter(verdict -> !isFixture(verdict) && !isUnsupported(verdict)).findFirst();
        if (verdicts.get(0).status() != Status.FAILED || firstTest.isEmpty()) {
            return verdicts;
        }
        Map<String, NormalRun.Result> results = runAlone(firstTest.get(), limit);
        boolean hasRun = !results.isEmpty() && !results.containsKey(NormalRun.NOT_RUN);
        // A fixture has a result only if it has failed.
        if (!hasRun || results.containsKey(TestProgress.FIXTURE)) {
            return verdicts;
        }
        return verdicts.stream()
                .map(verdict -> isDecidedByFixture(verdict) ? rejected(verdict, run) : verdict).toList();
    }

    private static boolean isDecidedByFixture(TestVerdict verdict) {
        return isFixture(verdict) || verdict.reason().followsFixture();
    }

    /**
     * Marks a test that exceeds a limit as unsupported. The details still name the limit, but no
     * longer call the test a livelock.
     */
    private static TestVerdict rejected(TestVerdict verdict, ClassVerdicts.Result run) {
        Stream<String> limit = Stream.ofNullable(run.overLimit().get(verdict.test()));
        return verdict.with(Status.UNSUPPORTED, new Reason("exceeds a Heddle limit, but passes without Heddle",
                Stream.concat(limit, verdict.details().stream().skip(1)).toList()));
    }

    private static TestVerdict noting(TestVerdict verdict, String line) {
        return notingWhy(verdict, line, Map.of());
    }

    /** Adds a line to the details, followed by the reason if the run without Heddle did not happen. */
    private static TestVerdict notingWhy(TestVerdict verdict, String line, Map<String, NormalRun.Result> results) {
        List<String> why =
                results.containsKey(NormalRun.NOT_RUN) ? results.get(NormalRun.NOT_RUN).failure() : List.of();
        return verdict.with(verdict.status(),
                verdict.reason().adding(Stream.concat(Stream.of(line), why.stream()).toList()));
    }

    /**
     * Reruns accepted unsupported tests without Heddle, for builds that do not otherwise run them.
     *
     * @param selected the tests that the build has selected. They all run if the fixture proved unsupported before the
     *     framework reported any test.
     */
    List<TestVerdict> withAcceptedTestsRun(List<TestVerdict> verdicts, TestSelection selected) {
        // The tests that use an unsupported fixture are unsupported too, and their results include the fixture's.
        boolean hasTests = verdicts.stream().anyMatch(verdict -> isAccepted(verdict) && !isFixture(verdict));
        List<TestVerdict> tests =
                verdicts.stream().filter(verdict -> !(hasTests && isAccepted(verdict) && isFixture(verdict))).toList();
        return revised(tests, NormalResults::isAccepted,
                rejected -> runs.run(hasTests ? rejected : selected, "because it is unsupported; that result"
                        + " will be reported", LIMIT_IF_COUNTED),
                NormalResults::counted);
    }

    private static boolean isUnsupported(TestVerdict verdict) {
        return verdict.status() == Status.UNSUPPORTED;
    }

    private static boolean isAccepted(TestVerdict verdict) {
        // The real machine may have Docker, and no other run would cover the test.
        return verdict.status() == Status.ACCEPTED || verdict.status() == Status.NEEDS_DOCKER;
    }

    private static boolean isFixture(TestVerdict verdict) {
        return verdict.test().equals(TestProgress.FIXTURE);
    }

    private static TestVerdict counted(TestVerdict rejected, Map<String, NormalRun.Result> results) {
        NormalRun.Result normal = worst(results, rejected.test());
        if (normal == null && results.containsKey(NormalRun.NOT_RUN)) {
            return notingWhy(rejected, "It could not be run without Heddle.", results);
        }
        if (normal == null) {
            return withNormalStatus(rejected, Status.FAILED,
                    List.of("the JVM running without Heddle exited before this test reported a result"));
        }
        Status status = switch (normal.status()) {
            case FAILED -> Status.FAILED;
            case PASSED -> Status.PASSED;
            default -> Status.SKIPPED;
        };
        return withNormalStatus(rejected, status, normal.failure());
    }

    private static TestVerdict withNormalStatus(TestVerdict rejected, Status status, List<String> details) {
        return new TestVerdict(rejected.className(), rejected.test(), status, rejected.executions(),
                "without Heddle; in Heddle it " + rejected.message(), details, null);
    }

    /** @param revision receives a selected verdict and the results of the run */
    private static List<TestVerdict> revised(List<TestVerdict> verdicts, Predicate<TestVerdict> selected,
            Function<TestSelection, Map<String, NormalRun.Result>> run,
            BiFunction<TestVerdict, Map<String, NormalRun.Result>, TestVerdict> revision) {
        List<String> tests = verdicts.stream().filter(selected).map(TestVerdict::test).toList();
        if (tests.isEmpty()) {
            return verdicts;
        }
        Map<String, NormalRun.Result> results = run.apply(new TestSelection(verdicts.get(0).className(), tests));
        return verdicts.stream().map(verdict -> selected.test(verdict) ? revision.apply(verdict, results) : verdict)
                .toList();
    }

    /**
     * Returns the worst result among the fixture and all invocations of a test method, or null. If the test is
     * unsupported, Heddle may have seen only its first few invocations.
     */
    private static NormalRun.@Nullable Result worst(Map<String, NormalRun.Result> results, String test) {
        return results.keySet().stream().filter(name -> !name.equals(NormalRun.NOT_RUN))
                .filter(name -> name.equals(TestProgress.FIXTURE) || test.equals(TestProgress.FIXTURE)
                        || TestSelection.method(name).equals(TestSelection.method(test)))
                .map(results::get).max(Comparator.comparing(NormalRun.Result::status)).orElse(null);
    }
}
