package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.HangGuard;
import dev.heddle.harness.random.NodeRandom;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.RandomDeviations;
import dev.heddle.harness.strategy.ScheduleReplay;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.suite.TestFailure;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.suite.TestResult;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.harness.world.History;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.UncontrolledBehavior;
import dev.heddle.harness.world.UncontrolledException;
import dev.heddle.harness.world.World;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Runs executions of tests, one after the other. It survives a test that hangs, by loading the classes again. */
final class TestExecutor implements AutoCloseable {
    private static final RunOptions OPTIONS =
            RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED).withMaxDeliveries(Long.MAX_VALUE);

    private final List<Path> classPath;
    private final List<TestLoader> loaders = new ArrayList<>();
    private TestLoader loader;
    private volatile Opened opened;

    /** The coordinator of the last execution, which the next one reuses if it runs the same tests. */
    private record Opened(TestSelection selection, String focus, TestProgram program, Coordinator coordinator) {}

    TestExecutor(List<Path> classPath) {
        this.classPath = classPath;
    }

    /**
     * Runs an execution of a search. Execution 0 has the fixed order, whatever the seed.
     *
     * @param focus the test after which the execution ends; empty to run all
     */
    Trial search(TestSelection selection, String focus, NumberedExecution execution) {
        if (execution.number() == 0) {
            return replay(new Order(selection, 0, List.of()), focus);
        }
        Order order = new Order(selection, NodeRandom.seedOfExecution(execution.seed(), execution.number()), List.of());
        long seed = execution.rng().nextLong();
        return run(order, focus, StepListener.NONE, world -> world.deviations().search(
                new RandomDeviations(world, seed, opened.program.progress()::count)));
    }

    /** Repeats an execution. Ignores deviations whose steps do not occur. */
    Trial replay(Order order, String focus) {
        return run(order, focus, StepListener.NONE, world -> {});
    }

    /** Repeats an execution, and records its steps. */
    Recorded record(Order order, String focus) {
        TestStepRecorder recorder = new TestStepRecorder();
        Trial trial = run(order, focus, recorder, world -> world.deviations().watch(recorder::reached));
        return new Recorded(trial, recorder.steps(), recorder.record());
    }

    /** An execution with its steps, in the forms that explanations and report pages need. */
    record Recorded(Trial trial, List<TestStep> steps, ExecutionRecord record) {}

    /** @param afterBoot called when the process exists, but has not run yet */
    private Trial run(Order order, String focus, StepListener listener, Consumer<World> afterBoot) {
        open(order.selection(), focus);
        Opened own = opened;
        TestProgram program = own.program;
        Coordinator coordinator = own.coordinator;
        History history = coordinator.world().history();
        long stepsBefore = history.steps();
        ScheduleReplay replay = ScheduleReplay.lenient(order.events());
        Strategy strategy = world -> {
            if (history.steps() == stepsBefore + 1) {
                afterBoot.accept(world);
                if (listener == StepListener.NONE) {
                    history.forget();
                }
            }
            // An execution that was given up may go on, if the code that seemed to hang was only slow.
            return opened == own ? replay.choose(world) : null;
        };
        UncontrolledBehavior uncontrolled =
                guarded(() -> coordinator.run(order.seed(), strategy, listener), coordinator);
        if (uncontrolled != null) {
            program.progress().abandoned(uncontrolled);
            // A thread may still be running the tests, and static state may be half changed.
            reload();
        }
        List<Event> chosen = coordinator.world().deviations().chosen();
        return new Trial(chosen.isEmpty() ? order : order.with(chosen), program.progress(), failures(program),
                history.steps() - stepsBefore);
    }

    /** Runs an execution. Returns the reason if it could not go on, otherwise null. */
    private static UncontrolledBehavior guarded(Callable<Outcome> execution, Coordinator coordinator) {
        try {
            return HangGuard.call(execution, coordinator::heartbeat) instanceof Outcome.Rejected rejected
                    ? rejected.uncontrolled()
                    : null;
        } catch (UncontrolledException hung) {
            return new UncontrolledBehavior("its code has been running for too long without waiting",
                    "if it only needs more time, start the JVM with -Dheddle.hangAfter=60s", hung.getCause());
        } catch (HookError error) {
            return new UncontrolledBehavior(error.getMessage(), "run this test on the plain runtime", error);
        }
    }

    private static Map<String, TestFailure> failures(TestProgram program) {
        Map<String, TestFailure> failures = new LinkedHashMap<>();
        program.progress().results().forEach((test, result) -> {
            if (result.status() == TestResult.Status.FAILED) {
                failures.put(test, program.failure(result.thrown()));
            }
        });
        return failures;
    }

    /**
     * Opens the class path, unless that has been done.
     *
     * @throws UsageException if it is not usable
     */
    void load() {
        if (loader == null) {
            loader = new TestLoader(classPath);
            loaders.add(loader);
        }
    }

    /** Gives later executions new classes. The old ones stay open, because a thread that hangs may need them. */
    void reload() {
        opened = null;
        loader = null;
    }

    private void open(TestSelection selection, String focus) {
        if (opened == null || !opened.selection.equals(selection) || !opened.focus.equals(focus)) {
            closeCoordinator();
            load();
            TestProgram program = loader.program(selection);
            Target target = loader.target(program, focus);
            opened = new Opened(selection, focus, program, new Coordinator(target, target.invariants(), OPTIONS));
        }
    }

    private void closeCoordinator() {
        if (opened != null) {
            opened.coordinator.close();
            opened = null;
        }
    }

    @Override
    public void close() {
        closeCoordinator();
        loaders.forEach(TestLoader::close);
    }
}
