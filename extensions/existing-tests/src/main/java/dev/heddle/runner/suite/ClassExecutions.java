package dev.heddle.runner.suite;

import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.thread.LoopThrottle;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs the executions of one class, and confirms their failures. The search throttles busy loops and records choice
 * points, and either can make a sound test fail.
 *
 * <p>Several workers may call {@link #run} at once. The other methods need the lock of the {@link ClassSearch}.
 */
final class ClassExecutions {
    /** A test filter that matches no test, so that an execution runs all tests but does not check their threads. */
    private static final String TESTS_ONLY = "(tests)";

    private final SuiteOptions options;
    private final ClassResults results;
    private final BooleanSupplier stopped;
    private volatile ClassChoicePoints points = ClassChoicePoints.NONE;
    private volatile String focus = TestExecutor.NO_FOCUS;

    /** @param stopped returns true if the run has to end early */
    ClassExecutions(SuiteOptions options, ClassResults results, BooleanSupplier stopped) {
        this.options = options;
        this.results = results;
        this.stopped = stopped;
    }

    boolean isStopped() {
        return stopped.getAsBoolean();
    }

    /** Lets the default schedule's execution guide all later ones. */
    void learnFrom(SuiteExecution byDefault) {
        points = byDefault.points();
        if (hungAfterTests(byDefault)) {
            // It would take seconds to notice the hang again in each schedule.
            focus = TESTS_ONLY;
        }
    }

    /** Returns true if an execution was abandoned after its tests, before their threads could be checked. */
    boolean hungAfterTests(SuiteExecution executed) {
        boolean lacksThreads = executed.progress().isComplete() && executed.progress().threads().isEmpty();
        // A stop request or an unsupported test also ends an execution before that check.
        return lacksThreads && !isStopped() && !executed.hasUncontrolledTest();
    }

    /** Runs some tests in the schedule with the given number. The execution has yet to be {@link #confirm}ed. */
    SuiteExecution run(TestExecutor executor, TestSelection tests, int number) {
        return run(executor, tests, number, points.throttle());
    }

    private SuiteExecution run(TestExecutor executor, TestSelection tests, int number, LoopThrottle.Mode throttle) {
        Interleaving byDefault = options.defaultSchedule(tests);
        if (options.plan().executions() == 1) {
            // No later schedule needs the choice points.
            return executor.runDefault(byDefault, throttle);
        }
        NumberedExecution execution = new NumberedExecution(options.plan().seed(), number);
        return executor.search(byDefault, focus, execution, points, throttle);
    }

    /** Returns the names of all tests without running them, or an empty list if the framework cannot tell. */
    List<String> listTests(TestExecutor executor, TestSelection wholeClass) {
        Interleaving listing = options.defaultSchedule(wholeClass.with(List.of(TestSelection.LIST)));
        return executor.replay(listing, TestExecutor.NO_FOCUS).progress().planned();
    }

    /** Repeats an execution if Heddle's own work may have made it fail. Returns the execution that counts. */
    SuiteExecution confirm(TestExecutor executor, SuiteExecution executed, int number) {
        if (executed.throttled()) {
            boolean hasNewProblem =
                    executed.problems().stream().anyMatch(problem -> !results.hasSeen(problem, executed));
            return hasNewProblem ? repeatUnthrottled(executor, executed, number) : executed;
        }
        if (executed.overLimit().isEmpty() || isStopped()) {
            return executed;
        }
        // A replay neither records nor chooses, and finds the classes already rewritten.
        SuiteExecution replayed = executor.replay(executed.interleaving(), focus);
        if (!executed.overLimit().stream().allMatch(replayed::passed)) {
            return executed;
        }
        // Now that the JVM is warm, the search may succeed too. Later schedules depend on its choice points.
        SuiteExecution repeated = repeatUnthrottled(executor, executed, number);
        return repeated.overLimit().isEmpty() ? repeated : replayed;
    }

    private SuiteExecution repeatUnthrottled(TestExecutor executor, SuiteExecution executed, int number) {
        return run(executor, executed.interleaving().selection(), number, LoopThrottle.Mode.OFF);
    }

    /** Returns the tests that exceed a limit only because they keep busy on purpose, and were not throttled. */
    List<String> tooBusyToConfirm(TestExecutor executor, SuiteExecution original, SuiteExecution confirmation) {
        if (!original.throttled()) {
            return List.of();
        }
        List<String> tests = new ArrayList<>();
        for (String test : confirmation.overLimit()) {
            if (test.equals(TestProgress.FIXTURE) || original.overLimit().contains(test)) {
                continue;
            }
            if (original.passed(test) || replayOfPassExceedsLimit(executor, test)) {
                tests.add(test);
            }
        }
        return tests;
    }

    /** Replays a throttled pass of a test at full speed, if it has one. Returns true if that exceeds a limit. */
    private boolean replayOfPassExceedsLimit(TestExecutor executor, String test) {
        SuiteExecution passing = results.tally(test).passing;
        if (passing == null || !passing.throttled()) {
            return false;
        }
        return executor.replay(passing.interleaving(), test).overLimit().contains(test);
    }
}
