package dev.heddle.runner.embedded;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.BuildTool;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.run.RequestRunner;
import dev.heddle.runner.run.RunObserver;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.SuiteRun;
import dev.heddle.runner.suite.TestSource;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs existing tests within the JVM of a build tool or an IDE, so that breakpoints work.
 *
 * <p>It reads the {@link Settings} from properties and environment variables. A build that runs Heddle in a separate
 * task sets {@code heddle.testCommand} to the command that runs the class {@code %s} in that task.
 */
public final class EmbeddedSuite {
    private EmbeddedSuite() {}

    /**
     * Returns the verdicts for the given tests. A setting that names another class's schedule does not apply to them.
     *
     * <p>These verdicts replace the build's ordinary run, so an accepted unsupported test runs without
     * Heddle, and that result becomes its verdict.
     *
     * @param tests the names of the tests; empty for all
     * @param executions the number of schedules, unless a setting overrides it
     * @param settings returns the value of a property, or null
     * @throws UsageException if a setting is invalid, or the classpath is not usable
     */
    public static List<TestVerdict> judge(
            Class<?> type, List<String> tests, int executions, UnaryOperator<String> settings) {
        return withAcceptedTestsRun(type, tests, simulate(type, tests, executions, settings));
    }

    /**
     * Reruns accepted unsupported tests without Heddle, and updates their verdicts with the results.
     *
     * @param tests the names of the tests that the build has selected; empty for all
     */
    public static List<TestVerdict> withAcceptedTestsRun(
            Class<?> type, List<String> tests, List<TestVerdict> verdicts) {
        return SuiteRun.withAcceptedTestsRun(type, tests, verdicts, TestLog::print);
    }

    /** Like {@link #judge}, but does not run accepted unsupported tests without Heddle. */
    public static List<TestVerdict> simulate(
            Class<?> type, List<String> tests, int executions, UnaryOperator<String> settings) {
        Build build = new Build(settings).ofSingle(type).withDefaultExecutions(executions);
        RunTask.EmbeddedTests task = new RunTask.EmbeddedTests(List.of(new TestSelection(type.getName(), tests)),
                List.of(), type.desiredAssertionStatus(), Optional.empty(), 1);
        return run(task, type, build, (className, verdicts) -> {}).suite().orElseThrow().verdicts();
    }

    /** Returns true if a class belongs to another shard, or if only one schedule is to be replayed. */
    public static boolean leavesOutTests(Class<?> type, UnaryOperator<String> properties) {
        Build build = new Build(properties);
        return build.settings.has(Settings.SCHEDULE) || !build.settings.shard().includes(type.getName());
    }

    /**
     * A run of all classes in a build, in the background.
     *
     * @param classes the future verdicts by class name; empty for a class in another shard
     */
    public record Running(Map<String, CompletableFuture<List<TestVerdict>>> classes,
            CompletableFuture<RunResult> result) {

        /** Waits for the end, and returns the error of a run that did not pass although none of its classes failed. */
        public Optional<Throwable> failureOfRun() {
            RunResult ended;
            try {
                ended = result.join();
            } catch (CompletionException e) {
                boolean reported = classes.values().stream().anyMatch(CompletableFuture::isCompletedExceptionally);
                return reported ? Optional.empty() : Optional.of(Objects.requireNonNull(e.getCause()));
            }
            List<TestVerdict> failed =
                    ended.suite().orElseThrow().verdicts().stream().filter(TestVerdict::failsBuild).toList();
            boolean isReported =
                    failed.stream().anyMatch(test -> classes.containsKey(test.className()) && !test.isMissing());
            if (ended.verdict().passed() || isReported) {
                return Optional.empty();
            }
            List<String> lines = new ArrayList<>(List.of(ended.verdict().reason()));
            failed.forEach(test -> lines.add(test.headline()));
            return Optional.of(error(lines));
        }
    }

    /**
     * Starts all classes in a build, so that they share the workers and the time budget. The summary is written before
     * the result is complete.
     *
     * @param classes the selected test names by class, in order; an empty list means all tests
     * @param withoutClass the names of the selected tests that belong to no class
     */
    public static Running start(
            Map<Class<?>, List<String>> classes, List<String> withoutClass, UnaryOperator<String> settings) {
        Map<String, CompletableFuture<List<TestVerdict>>> futures = new LinkedHashMap<>();
        classes.keySet().forEach(type -> futures.put(type.getName(), new CompletableFuture<>()));
        List<TestSelection> selected =
                classes.keySet().stream().map(type -> new TestSelection(type.getName(), classes.get(type))).toList();
        Class<?> first = classes.keySet().stream().findFirst().orElse(EmbeddedSuite.class);
        Supplier<RunResult> run = () -> {
            BuildProperties.ignoredByExistingTests(settings, System.getenv()).forEach(TestLog::print);
            Build build = new Build(settings);
            RunTask.EmbeddedTests task = new RunTask.EmbeddedTests(selected,
                    RunTask.Unrunnable.withoutClass(withoutClass), first.desiredAssertionStatus(),
                    Optional.of(build.module()), BuildProperties.fractionOfBuild(settings));
            return run(task, first, build,
                    (className, verdicts) -> Objects.requireNonNull(futures.get(className)).complete(verdicts));
        };
        CompletableFuture<RunResult> result =
                CompletableFuture.supplyAsync(run, work -> new Thread(work, "heddle-suite").start());
        return new Running(futures, result.whenComplete((ended, error) -> completeRemaining(futures.values(), error)));
    }

    /** @param error the error that has ended the run, or null */
    private static void completeRemaining(Collection<CompletableFuture<List<TestVerdict>>> classes,
            @Nullable Throwable error) {
        for (CompletableFuture<List<TestVerdict>> verdicts : classes) {
            if (error == null) {
                verdicts.complete(List.of());
            } else {
                verdicts.completeExceptionally(error);
            }
        }
    }

    /** @param receiver receives the name and the final verdicts of each class */
    private static RunResult run(
            RunTask.EmbeddedTests task, Class<?> first, Build build, BiConsumer<String, List<TestVerdict>> receiver) {
        RunObserver observer = new RunObserver() {
            @Override
            public void ofClass(String className, List<TestVerdict> verdicts) {
                receiver.accept(className, verdicts);
            }

            @Override
            public void saved(String message) {
                TestLog.print(message);
            }
        };
        Path out = BuildTool.present().output().resolve("heddle").resolve("test");
        try (TestLog log = new TestLog(task.classes().size() == 1 ? first.getSimpleName() : "tests", "starting")) {
            EmbeddedHost host = new EmbeddedHost(first, log, file -> replayCommand(file, task.classes(), build));
            return new RequestRunner(host, observer).run(new RunRequest(task, host.classPath(), build.settings, out));
        }
    }

    /** Returns the output lines for a test. For an unsupported test, they explain how to accept it. */
    public static List<String> lines(TestVerdict verdict) {
        List<String> lines = new ArrayList<>(verdict.lines());
        if (verdict.status() == Status.UNSUPPORTED) {
            lines.add("  " + Verdict.howToAccept(TestPolicy.IN_TEST_JVM));
        }
        lines.addAll(verdict.warningLines());
        return verdict.addTo(TextLayout.ofBuild()).wrap(lines);
    }

    private static AssertionError error(List<String> lines) {
        AssertionError error = new AssertionError(InertText.of(String.join(System.lineSeparator(), lines)));
        error.setStackTrace(new StackTraceElement[0]);
        return error;
    }

    /** Returns the error with which a framework reports a test that {@linkplain TestVerdict#failsBuild fails}. */
    public static AssertionError failure(TestVerdict verdict) {
        AssertionError error = error(lines(verdict));
        error.setStackTrace(CallingTest.ofMethod(verdict.className(), verdict.test()).stack());
        return error;
    }

    private static String replayCommand(Path schedule, List<TestSelection> classes, Build build) {
        // Build tools select a nested class by its binary name, but its directory name uses only dots.
        String directory = Objects.requireNonNull(schedule.getParent()).getFileName().toString();
        String testClass = classes.stream().map(TestSelection::className)
                .filter(name -> name.replace('$', '.').equals(directory))
                .findFirst().orElse(directory);
        return build.testCommand
                .map(command -> "HEDDLE_SCHEDULE=" + Launch.quoted(schedule.toString()) + " "
                        + command.replace("%s", testClass))
                .orElseGet(() -> BuildTool.present().replay(testClass, "*", schedule));
    }

    /** @param testCommand the value of {@code heddle.testCommand} */
    private record Build(SettingValues settings, Optional<String> testCommand) {
        /** @param properties returns the value of a property, or null */
        Build(UnaryOperator<String> properties) {
            this(BuildProperties.ofThisJvm(properties), Optional.ofNullable(properties.apply("heddle.testCommand")));
        }

        /**
         * Returns the settings for a class whose simulation replaces its ordinary run. Ignores another class's
         * schedule, which would make this class pass without running.
         */
        Build ofSingle(Class<?> type) {
            if (!settings.has(Settings.SCHEDULE)) {
                return this;
            }
            Schedule schedule = ScheduleFile.read(settings.get(Settings.SCHEDULE).toString()).schedule();
            boolean isOfClass = TestSource.names(schedule.header().target())
                    && SuiteOptions.subject(schedule).className().equals(type.getName());
            return isOfClass ? this : new Build(settings.without(Settings.SCHEDULE), testCommand);
        }

        Build withDefaultExecutions(int executions) {
            return new Build(
                    SettingValues.NONE.with(Settings.EXECUTIONS, executions).overriddenBy(settings), testCommand);
        }

        /** Returns a number for the module, which the test command names if the build has several. */
        int module() {
            return testCommand.orElse("").hashCode();
        }
    }
}
