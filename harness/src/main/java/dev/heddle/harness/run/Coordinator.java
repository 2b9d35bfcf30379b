package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.LoadRequests;
import dev.heddle.harness.inject.command.WorkloadSample;
import dev.heddle.harness.inject.fault.HitCalls;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitors;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.health.RecurrenceWatch;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.LoggedExceptions;
import dev.heddle.harness.world.SearchPosition;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The loop that chooses a step, applies it and checks the invariants. It runs the executions of one target, one after
 * the other.
 *
 * <p>Not thread-safe, except that a watchdog may call {@link #heartbeat}, {@link #diagnose} and {@link #world}.
 */
public final class Coordinator implements AutoCloseable {
    /** The number of steps between full consistency checks, which are too slow to run after every step. */
    private static final int STEPS_PER_SELF_CHECK = 64;

    private final Target target;
    private final RunOptions options;
    private final World world;
    private final Monitors monitors;
    private final List<Judge> judges;
    private final PhaseDriver driver;
    private final List<Invariant> invariants;
    private final StepCounter stepCounter;

    /** The coordinator that runs references, once one has been needed. */
    private volatile Optional<Coordinator> referenceCoordinator = Optional.empty();

    private Optional<Strategy.Scripted> script = Optional.empty();
    private Optional<RecurrenceWatch> recurrenceWatch = Optional.empty();
    private BooleanSupplier cancellation = () -> false;
    private String lastFinding = "";
    private Consumer<StartFailure> onFailedStart = start -> {};
    private TargetSystem system;

    private long steps;
    private boolean hasRun;
    private ExecutionEnd end = ExecutionEnd.FAILURE;

    /** The number of the running step. A coordinator shares it with the one that runs its references. */
    private static final class StepCounter {
        private final AtomicLong step = new AtomicLong();
        private long total;

        void beat() {
            step.setOpaque(++total);
        }

        void rest() {
            step.setOpaque(0L);
        }
    }

    /** @param invariants the target's invariants to check */
    public Coordinator(Target target, List<Invariant> invariants, RunOptions options) {
        this(target, invariants, options, new StepCounter());
    }

    private Coordinator(Target target, List<Invariant> invariants, RunOptions options, StepCounter stepCounter) {
        this.invariants = List.copyOf(invariants);
        this.stepCounter = stepCounter;
        this.target = target;
        this.options = options;
        world = new World(new WorldOptions(target.nodes(), options.network(), options.timing(),
                target.preferences().maxClockSkew(), target.serverFaults(), target.lossLimits()));
        options.real().forEach(world.port()::turnOff);
        world.operator().secrets().sampleBy(() -> WorkloadSample.of(target.workload()));
        world.port().calls().classifyBy(command -> target.workload().catalog().kindOf(command));
        world.census().enable(checks(Census.INVARIANT));
        monitors = new Monitors(invariants.stream().filter(invariant -> !(invariant instanceof SelfCheck)).toList(),
                new MonitoredWorld(world, target));
        judges = target.newJudges(this);
        driver = new PhaseDriver(target, options, world, monitors);
        driver.watchLoadsWith(judges);
        world.load().sendBy(new LoadRequests(world, target.workload()));
        open();
    }

    /** Makes {@link #run} throw {@link ExecutionCancelled} if the condition holds between two steps. */
    public void cancelIf(BooleanSupplier condition) {
        cancellation = condition;
    }

    /** Lets the following executions go on after a step whose violation has one of the given signatures. */
    public void goPast(List<String> signatures) {
        monitors.goPast(signatures);
    }

    /** Makes the following executions end at the question or excused violation with a signature, as at a failure. */
    public void endAt(String signature) {
        lastFinding = signature;
    }

    /** Returns the signatures that were last given to {@link #goPast}. */
    public List<String> passedViolations() {
        return monitors.passed();
    }

    /** Returns true if a violation {@linkplain Invariant#spoilsExecution spoils} the rest of its execution. */
    public boolean isSpoiledBy(Violation violation) {
        return invariants.stream().filter(invariant -> invariant.id().equals(violation.invariant()))
                .allMatch(Invariant::spoilsExecution);
    }

    /** Sets the listener for the failed starts of each execution without a violation. It may throw a HookError. */
    public void onFailedStart(Consumer<StartFailure> listener) {
        onFailedStart = listener;
    }

    /**
     * Runs one execution.
     *
     * @param seed the seed of the target's own random numbers
     */
    public Outcome run(long seed, Strategy strategy, StepListener listener) {
        return run(seed, strategy, listener, SearchPosition.OTHER);
    }

    /** Runs one execution at the given position in a search. */
    public Outcome run(long seed, Strategy strategy, StepListener listener, SearchPosition position) {
        // Stopping the nodes of the previous execution can hang as well, so it counts as a step.
        stepCounter.beat();
        end = ExecutionEnd.FAILURE;
        try {
            UncontrolledBehavior beforeStopping = world.uncontrolled();
            stopNodes();
            if (world.uncontrolled() != beforeStopping) {
                return new Outcome.Unsupported(Objects.requireNonNull(world.uncontrolled()));
            }
            prepare(seed, position);
            script = strategy instanceof Strategy.Scripted scripted ? Optional.of(scripted) : Optional.empty();
            world.log().record(listener.recordsLog());
            listener.begins(world);
            driver.begin(system, strategy);
            return new Execution(listener).run();
        } finally {
            world.log().notes().begin(false, "");
            stepCounter.rest();
        }
    }

    /** The loop of one execution. */
    private final class Execution {
        private final StepListener listener;
        private Outcome outcome = new Outcome.Passed();
        private long reportedSteps;
        private boolean cancelled;

        Execution(StepListener listener) {
            this.listener = listener;
        }

        Outcome run() {
            try {
                world.run(this::next);
            } catch (HookError error) {
                reportFailedStep(error);
                world.port().failedStarts().forEach(onFailedStart);
                throw error;
            }
            if (cancelled) {
                throw new ExecutionCancelled();
            }
            monitors.end();
            system.executionEnded();
            if (!(outcome instanceof Outcome.Violated)) {
                world.port().failedStarts().forEach(onFailedStart);
            }
            if (isPassing()) {
                end = driver.end();
            }
            return outcome;
        }

        /**
         * Runs one turn of the loop, and returns false if the execution is over.
         *
         * <p>A turn begins by checking the previous step. If a handler waits, {@link World#apply} does not return, and
         * another thread takes the next turn.
         */
        private boolean next() {
            Action action = checkAndChoose();
            if (action == null) {
                return false;
            }
            apply(action);
            return true;
        }

        private @Nullable Action checkAndChoose() {
            check();
            if (!isPassing()) {
                return null;
            }
            cancelled = cancellation.getAsBoolean();
            return cancelled ? null : choose();
        }

        /** Returns the next action, or null if there is none. At the end of a round, runs the final checks first. */
        private @Nullable Action choose() {
            if (recurrenceWatch.isPresent()) {
                return recurrenceWatch.get().next();
            }
            Action action = driver.choose();
            while (action == null) {
                conclude(driver.checkRound());
                if (!isPassing()) {
                    return null;
                }
                if (!driver.continuesAfterRound()) {
                    return beginWatch();
                }
                driver.passRound();
                action = driver.choose();
            }
            return action;
        }

        /** Returns the first step that shows whether an exception keeps recurring, or null if the execution is over. */
        private @Nullable Action beginWatch() {
            if (!checks(SelfCheck.NO_RECURRING_EXCEPTION.id()) || !driver.hasRecovered()) {
                return null;
            }
            recurrenceWatch = Optional.of(new RecurrenceWatch(world, script().isPresent()));
            return recurrenceWatch.get().next();
        }

        private void apply(Action action) {
            assert isPassing() : "an execution takes a step after its failure";
            steps++;
            stepCounter.beat();
            world.apply(action);
        }

        private void check() {
            world.endStep();
            assert steps % STEPS_PER_SELF_CHECK != 0 || world.assertConsistent();
            if (steps == 0) {
                return;
            }
            driver.stepEnded();
            reportStep();
            Violation violation = monitors.checkStep(world.acted(), system.isPreempted());
            conclude(violation == null ? null : new Outcome.Violated(violation));
        }

        /** Records the result of a check, which is null if it passed. Uncontrolled behavior overrides any result. */
        private void conclude(Outcome.@Nullable Violated violated) {
            if (world.uncontrolled() != null) {
                outcome = new Outcome.Unsupported(world.uncontrolled());
            } else if (violated != null) {
                outcome = new Outcome.Violated(attribute(violated.violation()), violated.liveness());
            } else if (!lastFinding.isEmpty()) {
                endAtLastFinding();
            }
        }

        private void endAtLastFinding() {
            for (Finding finding : world.port().findings()) {
                if (finding.violation().sameSignature(lastFinding)) {
                    outcome = new Outcome.Violated(finding.violation(), driver.hasRecovered());
                }
            }
        }

        private boolean isPassing() {
            return outcome instanceof Outcome.Passed;
        }

        private void reportStep() {
            reportedSteps = steps;
            listener.stepped(Objects.requireNonNull(world.history().current()), world);
        }

        /** Reports a step in which the scenario's own code failed, because its log may explain the error. */
        private void reportFailedStep(HookError error) {
            if (!listener.recordsLog() || reportedSteps == steps) {
                return;
            }
            try {
                system.observe(this::reportStep);
            } catch (HookError | RuntimeException unreadable) {
                error.addSuppressed(unreadable);
            }
        }
    }

    /** Returns true if the invariant with the given id is among those to check. */
    public boolean checks(String invariant) {
        return invariants.stream().map(Invariant::id).anyMatch(invariant::equals);
    }

    /** Returns a coordinator of the same target with a world of its own. It is closed with this one. */
    public Coordinator forReferences() {
        if (referenceCoordinator.isEmpty()) {
            referenceCoordinator = Optional
                    .of(new Coordinator(target, invariants, options.withMaxDeliveries(Long.MAX_VALUE), stepCounter));
            referenceCoordinator.get().cancelIf(() -> cancellation.getAsBoolean());
        }
        return referenceCoordinator.get();
    }

    /** Returns the judges of the target's extensions, in the order in which their findings count. */
    public List<Judge> judges() {
        return judges;
    }

    /** Returns the judge of the given class, which the target must have. */
    public <J extends Judge> J judge(Class<J> type) {
        return judges.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
    }

    /** Returns the strategy of the last execution, if that has played a script. */
    public Optional<Strategy.Scripted> script() {
        return script;
    }

    /** Returns the exceptions that were still recurring when the last execution ended. */
    public List<LoggedExceptions.Logged> recurringExceptions() {
        return recurrenceWatch.map(RecurrenceWatch::recurring).orElse(List.of());
    }

    /** Returns the gate of the last execution's load, if it had one. */
    public Optional<LoadGate> loadGate() {
        return driver.loadGate();
    }

    /** Returns the reason why the last execution ended. */
    public ExecutionEnd end() {
        return end;
    }

    /** Returns true if the last execution ran in full, and all its checks held. */
    public boolean passed() {
        boolean endedEarly = end == ExecutionEnd.FAILURE || end == ExecutionEnd.DELIVERY_LIMIT;
        return !endedEarly && undecided().isEmpty() && world.phases().isReady();
    }

    /** Returns the world of the current execution, or of the last one until the next begins. */
    public World world() {
        return world;
    }

    /**
     * Returns the events of the current execution. Formatting them calls the target's {@code toString} methods, which
     * can hang like a handler.
     */
    public List<Event> events() {
        return observe(() -> new ArrayList<>(recordedEvents()));
    }

    /** Runs code that formats the messages of the current execution; see {@link #events}. */
    public <T> T observe(Supplier<T> code) {
        stepCounter.beat();
        try {
            List<T> result = new ArrayList<>();
            system.observe(() -> result.add(code.get()));
            return result.get(0);
        } finally {
            stepCounter.rest();
        }
    }

    /** Returns the kind of message, timer or task that the last step handled, or an empty string. */
    public String lastStep() {
        StringBuilder kind = new StringBuilder();
        system.observe(() -> kind.append(world.history().current() instanceof Pending last ? last.kind() : ""));
        return kind.toString();
    }

    private List<Event> recordedEvents() {
        if (script.isPresent()) {
            return script.get().events();
        }
        if (!world.simulated()) {
            return world.history().events();
        }
        long elapsedNanos = world.nowNanos() - World.EPOCH_NANOS;
        List<Event> events = new HitCalls(world)
                .addTo(RecordedEvents.inSimulatedTime(world.history(), world.phases().current(), elapsedNanos));
        return RecordedEvents.withLoadUntil(events,
                loadGate().map(LoadGate::neededUntilNanos).orElse(world.nowNanos()));
    }

    /** Returns a violation of the current execution, with its {@linkplain TargetSystem#attribute cause}. */
    public Violation attribute(Violation violation) {
        return system.attribute(violation);
    }

    /** Returns the {@linkplain TargetSystem#diagnose cause} of the current execution's hang. */
    public UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        return system.diagnose(hang);
    }

    /** Ends an execution that hangs, so that its threads and its memory are freed. Called by the watchdog's thread. */
    public void abort(UncontrolledBehavior hang) {
        world.threads().abort();
        referenceCoordinator.ifPresent(reference -> reference.world.threads().abort());
        hang.blockedThread().ifPresent(system::unblock);
    }

    /** Returns the number of steps in the last execution. */
    public long steps() {
        return steps;
    }

    /** Returns the number of steps in all executions so far, including those of references. */
    public long totalSteps() {
        return stepCounter.total;
    }

    public Target target() {
        return target;
    }

    /** Returns the ids of the invariants that a limit left undecided in the last execution. */
    public List<String> undecided() {
        return monitors.undecided();
    }

    /** Returns true if no property awaits something that further commands could bring about. */
    public boolean isSettled() {
        return monitors.areSettled();
    }

    public RunOptions options() {
        return options;
    }

    /**
     * Returns the number of the running step, counted over all executions, or 0 between executions. The number stops
     * changing if a handler hangs.
     */
    public long heartbeat() {
        long step = stepCounter.step.getOpaque();
        long referenceVisits = referenceCoordinator.map(other -> other.world.threads().visits()).orElse(0L);
        long visits = world.threads().visits() + referenceVisits;
        // Stopping a node with thousands of threads takes seconds, so each thread counts as a step.
        return step == 0 ? 0 : step + visits;
    }

    private void stopNodes() {
        if (hasRun) {
            world.stopAll();
        }
    }

    private void prepare(long seed, SearchPosition position) {
        if (hasRun && options.freshSystems()) {
            system.close();
            open();
        }
        hasRun = true;
        steps = 0;
        recurrenceWatch = Optional.empty();
        world.reset(seed, position);
        monitors.begin();
    }

    private void open() {
        system = target.open(world);
        world.connect(system);
    }

    @Override
    public void close() {
        referenceCoordinator.ifPresent(Coordinator::close);
        stepCounter.beat();
        try {
            stopNodes();
            system.close();
        } finally {
            stepCounter.rest();
        }
    }
}
