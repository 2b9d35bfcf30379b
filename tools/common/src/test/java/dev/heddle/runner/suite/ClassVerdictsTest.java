package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.minimizer.LocalSearch;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

@Tag("long")
class ClassVerdictsTest {
    private static final String NAME = "dev.heddle.awkward.FlakyThenUnsupported#counts";
    private static final int EXECUTIONS = 30;

    @Test
    @SetSystemProperty(key = "unsupported", value = "false")
    void anAcceptedFailureDoesNotHideAnUnsupportedOperation(@TempDir Path directory) throws IOException {
        Path list = Files.writeString(directory.resolve(AcceptedFailures.FILE_NAME),
                NAME + "\n  fails with AssertionFailedError at FlakyThenUnsupported.counts+6");
        InterleavingPlan plan = new InterleavingPlan(1, null, EXECUTIONS + 1, InterleavingPlan.UNTIMED);
        SuiteOptions options = new SuiteOptions(TestClasses.of(getClass()), plan, List.of(),
                AcceptedFailures.read(list, false), directory, Path::toString);
        ClassRun run = new ClassRun(
                TestSelection.parse(NAME), new FailureFiles(options, new RunListener() {}), null, () -> false);
        try (TestExecutor executor = new TestExecutor(options.classes(), RunControl.NONE)) {
            IntStream.range(0, EXECUTIONS).forEach(number -> run.runSchedule(executor, number));
            assertEquals(Status.KNOWN, run.judge(executor).get(0).status());

            System.setProperty("unsupported", "true");
            run.runSchedule(executor, EXECUTIONS);
            assertEquals(Status.UNSUPPORTED, run.judge(executor).get(0).status());
        }
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aDeadlockOnAJdkLockIsNotAnExceededLimit(@TempDir Path directory) {
        InterleavingPlan plan = new InterleavingPlan(1, null, 1, InterleavingPlan.UNTIMED);
        SuiteOptions options = new SuiteOptions(TestClasses.of(getClass()), plan, List.of(), AcceptedFailures.NONE,
                directory, Path::toString);
        TestSelection tests = TestSelection.parse("dev.heddle.awkward.threads.DeadlocksInVector");
        ClassSearch search = new ClassSearch(tests, options, _ -> {}, () -> false);
        try (TestExecutor executor = new TestExecutor(options.classes(), RunControl.NONE)) {
            search.run(executor, 0);
            ClassVerdicts.Result result =
                    new ClassVerdicts(tests, new FailureFiles(options, new RunListener() {}), () -> false)
                            .of(search, executor);

            assertEquals(Status.FAILED, result.verdicts().get(0).status());
            assertEquals(Map.of(), result.overLimit());
        }
    }

    @Test
    void allFailuresAreReportedAndThenExplained(@TempDir Path directory) {
        List<String> calls = new ArrayList<>();
        RunListener listener = new RunListener() {
            @Override
            public void failed(String verdict) {
                calls.add("failed");
            }

            @Override
            public void explained(Explanation explanation, Function<String, Optional<Path>> sources, long nanos) {
                calls.add(explanation.told().isEmpty() ? "no steps" : "steps");
                sources.apply("UnluckyDraw.java").ifPresent(file -> calls.add("source"));
            }
        };
        InterleavingPlan plan = new InterleavingPlan(1, null, EXECUTIONS, InterleavingPlan.UNTIMED);
        SuiteOptions options = new SuiteOptions(TestClasses.of(getClass()), plan, List.of(), AcceptedFailures.NONE,
                directory, Path::toString);
        TestSelection tests = TestSelection.parse("dev.heddle.awkward.UnluckyDraw");
        ClassSearch search = new ClassSearch(tests, options, _ -> {}, () -> false);
        try (TestExecutor executor = new TestExecutor(options.classes(), RunControl.NONE)) {
            IntStream.range(0, EXECUTIONS).forEach(number -> search.run(executor, number));
            TestVerdict flaky = new ClassVerdicts(tests, new FailureFiles(options, listener), () -> false)
                    .of(search, executor).verdicts().stream().filter(verdict -> verdict.status() == Status.FLAKY)
                    .findFirst().orElseThrow();
            assertEquals(List.of("failed", "failed", "steps", "source", "steps", "source"), calls);
            assertEquals(0, flaky.executions().firstFailed());
            assertEquals("It passes if the test runs in the default schedule with another seed.",
                    flaky.reason().cause());
        }
    }

    /** A control that stops a run as soon as it minimizes, and then leaves it enough time. */
    private static final class StopsWhileMinimizing implements RunControl {
        private volatile boolean stopped;

        @Override
        public boolean stopRequested() {
            stopped |= Stream.of(new Throwable().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(LocalSearch.class.getName()));
            return stopped;
        }

        @Override
        public boolean isOverdue() {
            return false;
        }

        @Override
        public void onStop(Runnable stopSoon) {}
    }

    @Test
    @SetSystemProperty(key = "unsupported", value = "false")
    void aFailureIsExplainedIfMinimizingIsInterrupted(@TempDir Path directory) {
        InterleavingPlan plan = new InterleavingPlan(1, null, EXECUTIONS, InterleavingPlan.UNTIMED);
        SuiteOptions options = new SuiteOptions(TestClasses.of(getClass()), plan, List.of(), AcceptedFailures.NONE,
                directory, Path::toString);
        RunControl control = new StopsWhileMinimizing();
        ClassRun run = new ClassRun(TestSelection.parse(NAME), new FailureFiles(options, new RunListener() {}), null,
                control::stopRequested);
        try (TestExecutor executor = new TestExecutor(options.classes(), control)) {
            IntStream.range(0, EXECUTIONS).forEach(number -> run.runSchedule(executor, number));
            TestVerdict verdict = run.judge(executor).get(0);

            assertEquals(Status.FLAKY, verdict.status());
            assertTrue(verdict.toString().contains("No similar passing execution was found (interrupted)."),
                    verdict::toString);
        }
    }
}
