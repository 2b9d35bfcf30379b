package dev.heddle.runner.suite;

import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.BuildTool;
import dev.heddle.runner.check.CallingTest;
import dev.heddle.runner.check.TestLog;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.system.suite.TestSelection;
import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs existing tests within the JVM of a build tool or an IDE, so that breakpoints work.
 *
 * <p>It reads the {@link Settings} from properties and environment variables. A build that runs Heddle in a separate
 * task sets {@code heddle.testCommand} to the command that runs the class {@code %s} in that task.
 */
public final class EmbeddedSuite {
    /** The setting that accepts unsupported tests. */
    static final String ACCEPT = "-Dheddle.acceptUnsupported=true or HEDDLE_ACCEPTUNSUPPORTED=true";
    /**
     * The idle executors, keyed by test class loader. They are cached because loading takes longer than most tests.
     * They do not refer to their keys, so the entries disappear when a build tool recompiles the tests.
     */
    private static final Map<ClassLoader, Queue<TestExecutor>> IDLE = Collections.synchronizedMap(new WeakHashMap<>());

    private static final Cleaner CLEANER = Cleaner.create();

    private EmbeddedSuite() {}

    /** Returns true if a class contains tests for a supported framework. */
    public static boolean hasTests(Class<?> type) {
        return TestLoader.frameworks(type.getClassLoader()).hasTests(type);
    }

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
        return new NormalResults(new NormalRun(TestClasses.of(type), TestLog::print)::run)
                .withAcceptedTestsRun(verdicts, new TestSelection(type.getName(), tests));
    }

    /** Like {@link #judge}, but does not run accepted unsupported tests without Heddle. */
    public static List<TestVerdict> simulate(
            Class<?> type, List<String> tests, int executions, UnaryOperator<String> settings) {
        return simulate(Map.of(type, tests), executions, new Build(settings).ofSingle(type),
                new SuiteRun.Verdicts() {});
    }

    /** Returns true if a class belongs to another shard, or if only one schedule is to be replayed. */
    public static boolean leavesOutTests(Class<?> type, UnaryOperator<String> properties) {
        Build build = new Build(properties);
        return build.settings.has(Settings.SCHEDULE) || !build.isInShard(type);
    }

    /**
     * Starts evaluating all classes in a build in the background, so that they share the workers and the time budget.
     * The summary is written before the last result is complete. Cancelling one result stops the whole run.
     *
     * @param classes the selected test names by class, in order; an empty list means all tests
     * @return the future verdicts of each class; empty for a class in another shard
     */
    public static Map<Class<?>, CompletableFuture<List<TestVerdict>>> judgeAll(
            Map<Class<?>, List<String>> classes, UnaryOperator<String> settings) {
        Map<Class<?>, CompletableFuture<List<TestVerdict>>> results = new LinkedHashMap<>();
        classes.keySet().forEach(type -> results.put(type, new CompletableFuture<>()));
        if (classes.isEmpty()) {
            return results;
        }
        Thread suite = new Thread(() -> {
            try {
                BuildProperties.ignoredByExistingTests(settings, System.getenv()).forEach(TestLog::print);
                judgeAndSave(classes, new Build(settings), (type, verdicts) -> results.get(type).complete(verdicts));
            } catch (RuntimeException | Error e) {
                results.values().forEach(future -> future.completeExceptionally(e));
            }
        }, "heddle-suite");
        results.values().forEach(future -> future.whenComplete((verdicts, error) -> {
            if (future.isCancelled()) {
                suite.interrupt();
            }
        }));
        suite.start();
        return results;
    }

    /** @param receiver receives each class's verdicts at least once */
    private static void judgeAndSave(
            Map<Class<?>, List<String>> classes, Build build, BiConsumer<Class<?>, List<TestVerdict>> receiver) {
        Map<String, Class<?>> own = new TreeMap<>();
        classes.keySet().stream().filter(build::isInShard).forEach(type -> own.put(type.getName(), type));
        BuildDirectory directory = build.directory();
        directory.begin(build.shard(), own.keySet());
        Map<String, List<TestVerdict>> judged = new TreeMap<>();
        simulate(classes, InterleavingPlan.EXECUTIONS, build, new SuiteRun.Verdicts() {
            @Override
            public void ofClass(String className, List<TestVerdict> verdicts) {
                Class<?> type = own.get(className);
                judged.put(className, verdicts);
                // Hold back the last class's verdicts, so that the build does not end before the files are written.
                if (judged.size() < classes.size()) {
                    receiver.accept(type, judged.get(className));
                }
            }
        });
        directory.save(build.shard(), judged).ifPresent(TestLog::print);
        classes.keySet().forEach(type -> receiver.accept(type, judged.getOrDefault(type.getName(), List.of())));
    }

    private static List<TestVerdict> simulate(
            Map<Class<?>, List<String>> classes, int executions, Build build, SuiteRun.Verdicts receiver) {
        Class<?> first = classes.keySet().iterator().next();
        SuiteOptions options = options(classes.keySet(), executions, build);
        List<TestSelection> selected = classes.keySet().stream().filter(build::isInShard)
                .map(type -> new TestSelection(type.getName(), classes.get(type))).toList();
        Queue<TestExecutor> idle = IDLE.computeIfAbsent(first.getClassLoader(), EmbeddedSuite::closedWith);
        try (TestLog log = new TestLog(classes.size() == 1 ? first.getSimpleName() : "tests", "starting")) {
            List<TestVerdict> verdicts = new SuiteRun(options, log, RunControl.NONE, idle)
                    .acceptingUnsupported(build.acceptsUnsupported())
                    .failingOnWarnings(build.settings.get(Settings.FAIL_ON_WARNINGS))
                    .run(selected, build.settings.jobs(), receiver);
            verdicts.forEach(one -> one.addTo(TextLayout.ofBuild()).wrap(one.warningLines()).forEach(log::note));
            if (options.known().growing()) {
                log.note(options.known().update(verdicts, build.directory().path().getParent()));
            }
            return verdicts;
        }
    }

    private static Queue<TestExecutor> closedWith(ClassLoader tests) {
        Queue<TestExecutor> executors = new ConcurrentLinkedQueue<>();
        CLEANER.register(tests, () -> executors.forEach(TestExecutor::close));
        return executors;
    }

    /**
     * Returns the error for a run that failed overall, although no test known to the build failed.
     *
     * @param reported the verdicts reported to the build
     * @param unreported the verdicts of other tests, before the setting for unsupported tests is applied
     */
    public static Optional<AssertionError> failureOfRun(
            List<TestVerdict> reported, List<TestVerdict> unreported, UnaryOperator<String> properties) {
        Build build = new Build(properties);
        List<TestVerdict> others =
                unreported.stream().map(one -> one.accepting(build.acceptsUnsupported())).toList();
        Verdict verdict = Verdict.ofTests(Stream.concat(reported.stream(), others.stream()).toList(),
                build.shard().isShard(), ACCEPT);
        return verdict.passed() || reported.stream().anyMatch(TestVerdict::failsBuild)
                ? Optional.empty()
                : Optional.of(error(
                        Stream.concat(Stream.of(verdict.reason()), others.stream().map(TestVerdict::headline))
                                .toList()));
    }

    /** Returns the output lines for a test. For an unsupported test, they explain how to accept it. */
    public static List<String> lines(TestVerdict verdict) {
        return verdict.addTo(TextLayout.ofBuild()).wrap(verdict.outcome() == TestVerdict.Kind.UNSUPPORTED
                ? Stream.concat(verdict.lines().stream(), Stream.of("  " + Verdict.howToAccept(ACCEPT))).toList()
                : verdict.lines());
    }

    private static AssertionError error(List<String> lines) {
        AssertionError error = new AssertionError(String.join(System.lineSeparator(), lines));
        error.setStackTrace(new StackTraceElement[0]);
        return error;
    }

    /** Returns the error with which a framework reports a test that {@linkplain TestVerdict#failsBuild fails}. */
    public static AssertionError failure(TestVerdict verdict) {
        AssertionError error = error(lines(verdict));
        error.setStackTrace(CallingTest.ofMethod(verdict.className(), verdict.test()).stack());
        return error;
    }

    private static SuiteOptions options(Set<Class<?>> classes, int executions, Build build) {
        return SuiteOptions.of(TestClasses.of(classes.iterator().next()),
                SettingValues.NONE.with(Settings.EXECUTIONS, executions).overriddenBy(build.settings),
                build.directory().path(), file -> replayCommand(file, classes, build));
    }

    private static String replayCommand(Path schedule, Set<Class<?>> classes, Build build) {
        // Build tools select a nested class by its binary name, but its directory name uses only dots.
        String directory = schedule.getParent().getFileName().toString();
        String testClass = classes.stream().map(Class::getName).filter(name -> name.replace('$', '.').equals(directory))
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
            boolean foreign = settings.find(Settings.SCHEDULE)
                    .map(file -> ScheduleFile.read(file.toString()).schedule())
                    .filter(schedule -> !TestSource.names(schedule.header().target())
                            || !SuiteOptions.subject(schedule).className().equals(type.getName()))
                    .isPresent();
            return foreign ? new Build(settings.without(Settings.SCHEDULE), testCommand) : this;
        }

        boolean acceptsUnsupported() {
            return settings.get(Settings.ACCEPT_UNSUPPORTED);
        }

        BuildDirectory directory() {
            return BuildDirectory.present(testCommand.orElse(""));
        }

        Shard shard() {
            return settings.find(Settings.SHARD).orElse(Shard.WHOLE);
        }

        boolean isInShard(Class<?> type) {
            // This JVM may see only some of the build's classes, so a class's shard must not depend on the others.
            return !shard().select(List.of(type.getName())).isEmpty();
        }
    }
}
