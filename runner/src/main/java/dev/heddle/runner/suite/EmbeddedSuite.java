package dev.heddle.runner.suite;

import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.Choices;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.BuildTool;
import dev.heddle.runner.check.PropertyNames;
import dev.heddle.runner.check.TestLog;
import dev.heddle.runner.check.Verdict;
import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Runs existing tests within the JVM of a build tool or an IDE, so that breakpoints work.
 *
 * <p>The properties {@code heddle.executions}, {@code heddle.seed}, {@code heddle.beginsAt} and {@code
 * heddle.schedule}, or their environment variables, have the meaning of the options of {@code heddle test}.
 */
public final class EmbeddedSuite {
    /**
     * The idle judges, by the loaders of their tests. They are kept, because loading takes longer than most tests. They
     * do not refer to their keys, so the entries go when a build tool has compiled the tests again.
     */
    private static final Map<ClassLoader, Queue<ClassJudge>> IDLE = Collections.synchronizedMap(new WeakHashMap<>());

    private static final Cleaner CLEANER = Cleaner.create();

    private EmbeddedSuite() {}

    /** Returns true if a class has tests of a framework that Heddle knows. */
    public static boolean hasTests(Class<?> type) {
        return TestLoader.frameworks(type.getClassLoader()).hasTests(type);
    }

    /**
     * Returns the verdicts of some tests. Returns none if a schedule of another class is to be replayed.
     *
     * <p>These verdicts replace the build's ordinary run. So a rejected test runs on the plain runtime, and gets that
     * result.
     *
     * @param tests the names of the tests; empty for all
     * @param executions the number of orders, unless a setting replaces it
     * @param settings returns the value of a property, or null
     * @throws UsageException if a setting is invalid, or the class path is not usable
     */
    public static List<TestVerdict> judge(
            Class<?> type, List<String> tests, int executions, UnaryOperator<String> settings) {
        return withRejectedTestsRun(type, tests, simulate(type, tests, executions, settings));
    }

    /**
     * Runs the rejected ones among some verdicts on the plain runtime, and gives them that result.
     *
     * @param tests the names of the tests that the build has selected; empty for all
     */
    public static List<TestVerdict> withRejectedTestsRun(
            Class<?> type, List<String> tests, List<TestVerdict> verdicts) {
        return plainly(TestClasses.of(type)).withRejectedTestsRun(verdicts, new TestSelection(type.getName(), tests));
    }

    private static PlainResults plainly(TestClasses classes) {
        return new PlainResults(new PlainRun(classes, TestLog::print)::run);
    }

    /** Like {@link #judge}, but leaves the rejected tests as they are. */
    public static List<TestVerdict> simulate(
            Class<?> type, List<String> tests, int executions, UnaryOperator<String> settings) {
        SuiteOptions options = options(type, executions, settings);
        Queue<ClassJudge> idle = IDLE.computeIfAbsent(type.getClassLoader(), EmbeddedSuite::closedWith);
        PlainResults plain = plainly(options.classes());
        ClassJudge judge = Objects.requireNonNullElseGet(
                idle.poll(), () -> new ClassJudge(options.classes(), plain, TestLog::print, () -> false));
        try (TestLog log = new TestLog(type.getSimpleName(), "replaying")) {
            if (options.executions() > 0) {
                log.begins("running in up to " + Quantity.of(options.executions(), "order"));
            }
            return judge.judge(new TestSelection(type.getName(), tests), options);
        } finally {
            idle.add(judge);
        }
    }

    private static Queue<ClassJudge> closedWith(ClassLoader tests) {
        Queue<ClassJudge> judges = new ConcurrentLinkedQueue<>();
        CLEANER.register(tests, () -> judges.forEach(ClassJudge::close));
        return judges;
    }

    /** Returns the error with which a framework reports a flaky or failed test. */
    public static AssertionError failure(TestVerdict verdict) {
        AssertionError error = new AssertionError(String.join(System.lineSeparator(), verdict.lines()));
        error.setStackTrace(Verdict.ofMethod(verdict.className(), verdict.test()).stack());
        return error;
    }

    private static SuiteOptions options(Class<?> type, int executions, UnaryOperator<String> settings) {
        Function<String, Optional<String>> setting = name -> PropertyNames.setting(name, settings, System.getenv());
        long seed = setting.apply("heddle.seed")
                .map(text -> text.equals("fresh") ? Choices.freshSeed() : PropertyNames.number("heddle.seed", text))
                .orElse(1L);
        int orders = UsageException.requirePositive("heddle.executions", setting.apply("heddle.executions")
                .map(text -> (int) PropertyNames.number("heddle.executions", text)).orElse(executions));
        Optional<Schedule> only = setting.apply("heddle.schedule").map(SuiteOptions::read);
        StartDate beginsAt = Choices.beginsAt(setting.apply("heddle.beginsAt").orElse(""));
        BuildTool tool = BuildTool.present();
        return new SuiteOptions(TestClasses.of(type), seed, beginsAt, only.isPresent() ? 0 : orders,
                only.map(List::of).orElseGet(() -> SuiteOptions.corpus(Path.of(SuiteOptions.CORPUS))),
                tool.output().resolve("heddle").resolve("test"), file -> tool.replay(type.getName(), "*", file));
    }
}
