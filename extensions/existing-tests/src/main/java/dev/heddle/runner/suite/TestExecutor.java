package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.search.ExecutionProfiler;
import dev.heddle.harness.search.strategy.ChoicePointsByTest;
import dev.heddle.harness.search.strategy.DelayLimit;
import dev.heddle.harness.search.strategy.MachineLoad;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.strategy.Profile;
import dev.heddle.harness.search.strategy.ThreadSearch;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.harness.world.thread.LoopThrottle;
import dev.heddle.harness.world.thread.LoopThrottle.Mode;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.thread.DeadlockDetector;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.UsageException;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs test executions sequentially. It aborts an execution that exceeds a limit or is stopped, and then
 * reloads the classes.
 */
final class TestExecutor implements AutoCloseable {
    /** The focus of an execution that runs all its tests, and then checks their threads. */
    static final String NO_FOCUS = "";

    private static final RunOptions OPTIONS = RunOptions.on(NetworkKind.FIFO).withMaxDeliveries(Long.MAX_VALUE);

    private static final String MORE_TIME =
            "make sure the loop terminates; if the test just needs more time, " + Watchdog.RAISE_LIMIT;

    /** The share of the usual limits within which a test counts as passing quickly. */
    private static final double HURRIED = 1.0 / 3;
    /** The limit for a test together with the work that earlier tests left behind, as a multiple of its own. */
    private static final int WITH_LEFTOVERS = 10;

    private final TestClasses classes;
    private final RunControl control;
    private final List<TestLoader> loaders = new ArrayList<>();
    private ExecutionProfiler profiler = ExecutionProfiler.silent();
    private @Nullable TestLoader loader;
    private @Nullable Opened opened;
    private boolean hurried;
    private long maxSteps = Long.MAX_VALUE;
    private boolean spuriousWakeups;
    private Optional<ChangedLines> changes = Optional.empty();

    /** True while a failure is examined, which may go on after a stop request; see {@link #untilOverdue}. */
    private boolean examining;

    /**
     * The coordinator of the last execution, which the next one reuses if it runs the same tests with the same start
     * date.
     */
    private record Opened(Interleaving first, String focus, TestProgram program, Coordinator coordinator) {
        boolean canRun(Interleaving interleaving) {
            return first.selection().equals(interleaving.selection()) && first.timing().equals(interleaving.timing())
                    && first.real().equals(interleaving.real());
        }
    }

    TestExecutor(TestClasses classes, RunControl control) {
        this.classes = classes;
        this.control = control;
    }

    /**
     * Runs one search execution. Execution 0 uses the default schedule, regardless of the seed.
     *
     * @param fixed the default schedule of the tests
     * @param focus the test after which the execution ends, or {@link #NO_FOCUS}
     * @param points the {@linkplain SuiteExecution#points choice points} from execution 0
     */
    SuiteExecution search(Interleaving fixed, String focus, NumberedExecution execution, ClassChoicePoints points) {
        return confirmed(focus, points.throttle(), mode -> search(fixed, focus, execution, points, mode));
    }

    /** Runs an execution, and repeats it without throttling if that may have caused a failure. */
    private static SuiteExecution confirmed(String focus, Mode mode, Function<Mode, SuiteExecution> execution) {
        SuiteExecution executed = execution.apply(mode);
        boolean doubtful = executed.throttled() && (executed.failed(focus) || !executed.problems().isEmpty());
        return doubtful ? execution.apply(Mode.OFF) : executed;
    }

    /** Runs one search execution. The caller must confirm a {@linkplain SuiteExecution#throttled throttled} one. */
    SuiteExecution search(Interleaving fixed, String focus, NumberedExecution execution, ClassChoicePoints points,
            Mode mode) {
        Opened own = open(fixed, focus);
        LoopThrottle throttle = new LoopThrottle(mode);
        IntSupplier runningTest = () -> own.program.progress().count();
        Set<String> shared = own.coordinator.world().preemptions().sharedVariables();
        if (execution.number() == 0) {
            ChoicePointsByTest pointsByTest = new ChoicePointsByTest(List.of(), runningTest);
            SuiteExecution executed = run(fixed, focus, StepListener.NONE, throttle, pointsByTest::record);
            // The code of an abandoned execution may still be running.
            return wasAbandoned(own) ? executed
                    : executed.with(ClassChoicePoints.of(shared, executed.tests(), pointsByTest, throttle));
        }
        Interleaving interleaving = fixed.withSeed(NodeRandom.seedOfExecution(execution.seed(), execution.number()));
        return run(interleaving, focus, StepListener.NONE, throttle, world -> {
            shared.addAll(points.shared());
            world.deviations().allowSpuriousWakeups(spuriousWakeups);
            Profile profile = execution.profile(0);
            long seed = execution.rng().nextLong();
            ChoicePointsByTest pointsByTest = new ChoicePointsByTest(points.of(fixed.selection()), runningTest);
            return world.size() > 1
                    ? MachineLoad.start(world, profile, seed, pointsByTest)
                    : ThreadSearch.start(world, profile, seed, pointsByTest);
        }).with(points);
    }

    /**
     * Runs one search execution with a third of the default schedule's limits. Returns the execution if the test passed
     * within them, and so is clearly not just slow.
     */
    Optional<SuiteExecution> passesQuickly(Interleaving fixed, String test, NumberedExecution execution) {
        hurried = true;
        try {
            SuiteExecution executed = search(fixed, NO_FOCUS, execution, ClassChoicePoints.NONE);
            boolean isQuick = executed.steps() < TestNode.MAX_STEPS * HURRIED;
            return executed.passed(test) && isQuick ? Optional.of(executed) : Optional.empty();
        } finally {
            hurried = false;
        }
    }

    /** Runs all selected tests in the default schedule, without recording choice points. */
    SuiteExecution runDefault(Interleaving fixed) {
        return confirmed(NO_FOCUS, Mode.LONG_LOOPS, mode -> runDefault(fixed, mode));
    }

    /** Like {@link #runDefault(Interleaving)}, but the caller must confirm a throttled execution. */
    SuiteExecution runDefault(Interleaving fixed, Mode mode) {
        return run(fixed, NO_FOCUS, StepListener.NONE, new LoopThrottle(mode), world -> () -> {});
    }

    /** Runs all selected tests in the default schedule, as on a machine without Docker. */
    SuiteExecution runWithoutDocker(Interleaving fixed) {
        TestProgram program = open(fixed, NO_FOCUS).program;
        program.setDockerHidden(true);
        try {
            return replay(fixed, NO_FOCUS);
        } finally {
            program.setDockerHidden(false);
        }
    }

    /** Replays an execution. Ignores deviations whose steps do not occur. */
    SuiteExecution replay(Interleaving interleaving, String focus) {
        return replay(interleaving, focus, StepListener.NONE);
    }

    SuiteExecution replay(Interleaving interleaving, String focus, StepListener listener) {
        return run(interleaving, focus, listener, new LoopThrottle(Mode.OFF), world -> () -> {});
    }

    /**
     * Replays a failure with a {@link DelayLimit}. Returns the execution if the limit has made the test pass. It counts
     * as {@linkplain SuiteExecution#throttled throttled}, because no schedule describes it.
     */
    Optional<SuiteExecution> passesWithin(long limitNanos, Interleaving failing, String test) {
        DelayLimit limit = new DelayLimit(limitNanos);
        SuiteExecution executed = run(failing.with(limit.shorten(failing.deviations())), test, StepListener.NONE,
                new LoopThrottle(Mode.OFF), limit::start);
        return limit.hasIntervened() && executed.passed(test) ? Optional.of(executed.asThrottled()) : Optional.empty();
    }

    /** Replays only the first steps of an execution. */
    SuiteExecution replayPrefix(Interleaving interleaving, String focus, StepListener listener, long steps) {
        maxSteps = steps;
        try {
            return replay(interleaving, focus, listener);
        } finally {
            maxSteps = Long.MAX_VALUE;
        }
    }

    /** Replays an execution and records its steps. */
    Recorded record(Interleaving interleaving, String focus) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        return new Recorded(replay(interleaving, focus, recorder), recorder.record());
    }

    /**
     * Runs work that replays schedules of one test in a row, so that only each step has a time limit. Returns empty if
     * the work does, or if it hung or was stopped. The classes are then reloaded.
     *
     * @param work also gets a view of the results of the replayer's last execution
     */
    <T> Optional<T> withReplayer(
            Schedule schedule, String focus, BiFunction<Replayer, Supplier<SuiteExecution>, Optional<T>> work) {
        closeCoordinator();
        Interleaving interleaving = Interleaving.of(schedule);
        TestProgram program = load().program(interleaving.selection());
        Target target = load().target(program, focus);
        Supplier<SuiteExecution> last = () -> new SuiteExecution(
                interleaving, program.progress(), failures(program), 0, 0, ClassChoicePoints.NONE, null, false);
        Replayer replayer = new Replayer(target, target.invariants(), optionsOf(interleaving));
        Watchdog.Limit ofStep = limitOfStep(TestProgram.patience(interleaving.seed()));
        Optional<T> result = Optional.empty();
        try {
            result = HangGuard.call(() -> work.apply(replayer, last),
                    List.of(new Watchdog.Progress(replayer.coordinator()::heartbeat, step -> ofStep, false)),
                    control::stopRequested);
        } catch (UncontrolledException | HookError | CancellationException cutShort) {
            // The caller replays the last execution, which reports the cause.
        } finally {
            if (result.isPresent()) {
                replayer.close();
            } else {
                replayer.coordinator().world().threads().abort();
                reload();
            }
        }
        return result;
    }

    /** Returns the lines of a source file such as {@code CartTest.java}, or an empty list. */
    List<String> source(String file) {
        return loaders.stream().map(one -> one.code().source(file)).filter(lines -> !lines.isEmpty()).findFirst()
                .orElse(List.of());
    }

    Optional<Path> sourcePath(String file) {
        return loaders.stream().flatMap(one -> one.code().sourcePath(file).stream()).findFirst();
    }

    /** Runs a task that performs executions, and cuts it short only if a stopped run is out of time. */
    void untilOverdue(Runnable work) {
        examining = true;
        try {
            work.run();
        } catch (CancellationException cutShort) {
            // The task's results so far remain valid.
        } catch (RuntimeException | HookError e) {
            reload();
            throw e;
        } finally {
            examining = false;
        }
    }

    /** Sets whether later searches may end waits spuriously. */
    void allowSpuriousWakeups(boolean allowed) {
        spuriousWakeups = allowed;
    }

    /** Sets the lines for which later default schedules record the tests that run them. */
    void watch(Optional<ChangedLines> lines) {
        changes = lines;
    }

    void setProfiler(ExecutionProfiler ofRun) {
        profiler = ofRun;
    }

    boolean isStopped() {
        return control.stopRequested();
    }

    /** An execution with its steps. */
    record Recorded(SuiteExecution executed, ExecutionRecord record) {}

    /** @param afterBoot called when the processes exist, but have not run yet; returns the action before each step */
    private SuiteExecution run(Interleaving interleaving, String focus, StepListener listener, LoopThrottle throttle,
            Function<World, Runnable> afterBoot) {
        if (examining && control.isOverdue()) {
            throw new CancellationException("the run was interrupted");
        }
        Opened own = open(interleaving, focus);
        TestProgram program = own.program;
        Coordinator coordinator = own.coordinator;
        coordinator.world().deviations().throttle(throttle);
        History history = coordinator.world().history();
        long stepsBefore = history.steps();
        ScheduleReplay replay = ScheduleReplay.lenient(interleaving.events());
        boolean isDefault = TestProgram.isDefaultSchedule(interleaving.seed()) && !examining;
        Optional<BooleanSupplier> watch = isDefault ? changes.map(load()::watch) : Optional.empty();
        long[] stepsHash = {0};
        Runnable[] beforeStep = {() -> {}};
        Strategy strategy = world -> {
            if (history.current() instanceof Pending last && history.steps() > stepsBefore) {
                stepsHash[0] = 31 * stepsHash[0] + Objects.hashCode(last.id());
            }
            if (history.steps() == stepsBefore + world.size()) {
                watch.ifPresent(program.progress()::watchChanges);
                beforeStep[0] = afterBoot.apply(world);
                if (!listener.recordsLog()) {
                    history.forget();
                }
            }
            beforeStep[0].run();
            return history.steps() - stepsBefore < maxSteps ? replay.choose(world) : null;
        };
        // An execution that is abandoned before it starts must not show the previous execution's results.
        program.begin(() -> 0);
        runWithinLimits(() -> coordinator.run(interleaving.seed(), strategy, listener), own, interleaving.seed());
        if (!wasAbandoned(own)) {
            program.progress().remark(coordinator.world().port().takeRemarks());
            program.progress().remark(load().code().remarks());
        }
        List<Event> chosen = coordinator.world().deviations().chosen();
        Interleaving executed = chosen.isEmpty() ? interleaving : interleaving.with(chosen);
        Preempt unreached = wasAbandoned(own) ? null : coordinator.world().preemptions().unreached();
        return new SuiteExecution(executed, program.progress(), failures(program), history.steps() - stepsBefore,
                fingerprint(stepsHash[0], chosen), ClassChoicePoints.NONE, unreached, throttle.wasUsed());
    }

    /** Adds the deviations that do not show in the order of the steps to the hash of that order. */
    private static long fingerprint(long stepsHash, List<Event> deviations) {
        List<Event> withinSteps = deviations.stream()
                .filter(event -> event instanceof Preempt || event instanceof SpuriousWakeup).toList();
        return 31 * stepsHash + withinSteps.hashCode();
    }

    private boolean wasAbandoned(Opened execution) {
        return opened != execution;
    }

    private void runWithinLimits(Supplier<Outcome> execution, Opened own, long seed) {
        Callable<Outcome> profiled = () -> profiler.profile(own.coordinator.world(), execution);
        BooleanSupplier stopped = examining ? control::isOverdue : control::stopRequested;
        try {
            if (HangGuard.call(profiled, measures(own, seed), stopped) instanceof Outcome.Unsupported rejected) {
                abandon(own, progress -> progress.abandoned(rejected.uncontrolled()));
            }
        } catch (UncontrolledException hung) {
            abandon(own, progress -> progress.abandoned(DeadlockDetector.diagnose(hung.behavior())));
        } catch (HookError refusal) {
            abandon(own, progress -> progress.abandoned(
                    new UncontrolledBehavior(refusal.getMessage(), "run this test without Heddle", refusal)));
            if (refusal.isFatal()) {
                throw new UsageException(refusal);
            }
        } catch (CancellationException cancelled) {
            abandon(own, progress -> progress.ended(false));
        }
    }

    /** Returns the per-step and per-test limits. The per-test limit also ends a loop that sleeps or sends. */
    private List<Watchdog.Progress> measures(Opened own, long seed) {
        double patience = hurried ? HURRIED : TestProgram.patience(seed);
        Watchdog.Limit ofStep = limitOfStep(patience);
        Watchdog.Limit ofTest = Watchdog.Limit.ofManySteps("the test has kept a core busy", MORE_TIME).times(patience);
        Watchdog.Limit withLeftovers = Watchdog.Limit.ofManySteps("work from earlier tests has kept a core busy",
                "stop each test's threads and actors when it ends").times(patience * WITH_LEFTOVERS);
        return List.of(new Watchdog.Progress(own.coordinator::heartbeat, step -> ofStep, false),
                new Watchdog.Progress(() -> position(own.program.progress()), test -> ofTest, true),
                new Watchdog.Progress(() -> own.program.progress().count() + 1, test -> withLeftovers, true));
    }

    private static Watchdog.Limit limitOfStep(double patience) {
        return Watchdog.Limit.ofStep("the test has been running without blocking", MORE_TIME).times(patience);
    }

    private static long position(TestProgress progress) {
        return progress.leftovers().isRunning() ? Watchdog.ELSEWHERE : progress.count() + 1;
    }

    /** Ends an execution that may still be running. Its classes are discarded, as their state may be inconsistent. */
    private void abandon(Opened own, Consumer<TestProgress> end) {
        end.accept(own.program.progress());
        own.coordinator.world().threads().abort();
        // The verdict must take into account that the simulated containers are not available without Heddle.
        own.coordinator.world().port().takeRemarks().stream()
                .filter(remark -> Set.of(Remark.Topic.CONTAINER, Remark.Topic.MISSING_IMAGE).contains(remark.topic()))
                .forEach(remark -> own.program.progress().remark(Set.of(remark)));
        reload();
    }

    private static Map<String, TestFailure> failures(TestProgram program) {
        Map<String, TestFailure> failures = new LinkedHashMap<>();
        program.progress().results().forEach((test, result) -> {
            if (result.status() == TestResult.Status.FAILED) {
                failures.put(test, program.failure(result));
            }
        });
        return failures;
    }

    /**
     * Opens the classpath, unless it is already open. Returns its loader.
     *
     * @throws UsageException if it is not usable
     */
    TestLoader load() {
        if (loader == null) {
            loader = new TestLoader(classes);
            loaders.add(loader);
        }
        return loader;
    }

    /** Reloads the classes for later executions. The old ones stay open, because a hung thread may need them. */
    void reload() {
        opened = null;
        loader = null;
    }

    private Opened open(Interleaving interleaving, String focus) {
        if (opened == null || !opened.canRun(interleaving) || !opened.focus.equals(focus)) {
            closeCoordinator();
            TestLoader current = load();
            TestProgram program = current.program(interleaving.selection());
            Target target = current.target(program, focus);
            RunOptions options = optionsOf(interleaving);
            opened = new Opened(interleaving, focus, program, new Coordinator(target, target.invariants(), options));
        }
        return opened;
    }

    private static RunOptions optionsOf(Interleaving interleaving) {
        return OPTIONS.withTiming(interleaving.timing()).withReal(interleaving.real());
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
