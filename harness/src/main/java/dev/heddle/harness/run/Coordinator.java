package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.WorkloadSample;
import dev.heddle.harness.inject.lifecycle.End;
import dev.heddle.harness.inject.lifecycle.NextRound;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The driver that runs executions of one target, one after the other, on one thread.
 *
 * <p>Not thread-safe, except that a watchdog may call {@link #heartbeat}, {@link #diagnose} and {@link #world}.
 */
public final class Coordinator implements AutoCloseable {
    private static final long MILLISECOND = 1_000_000;
    /** The number of steps between full consistency checks, which are too slow to run after every step. */
    private static final int STEPS_PER_SELF_CHECK = 64;

    private final Target target;
    private final RunOptions options;
    private final World world;
    private final Monitors monitors;
    private final AtomicLong heartbeat = new AtomicLong();
    private TargetSystem system;
    private long totalSteps;
    private long steps;
    private boolean used;
    /** True if a state check was skipped because a thread was preempted. */
    private boolean unchecked;
    private ExecutionEnd end;

    /** @param invariants the target's invariants to check */
    public Coordinator(Target target, List<Invariant> invariants, RunOptions options) {
        this.target = target;
        this.options = options;
        world = new World(new WorldOptions(target.nodes(), options.network(), options.timing(),
                target.preferences().maxClockSkew(), target.serverFaults()));
        world.operator().secrets().sampleBy(() -> WorkloadSample.of(target.workload()));
        world.census().enable(invariants.stream().map(Invariant::id).anyMatch(Census.INVARIANT::equals));
        monitors = new Monitors(invariants, world);
        open();
    }

    /**
     * Runs one execution.
     *
     * @param seed the seed of the target's own random numbers
     */
    public Outcome run(long seed, Strategy strategy, StepListener listener) {
        // Stopping the nodes of the previous execution can hang as well, so it counts as a step.
        heartbeat.setOpaque(++totalSteps);
        end = ExecutionEnd.FAILURE;
        try {
            if (!stopped()) {
                return new Outcome.Unsupported(world.uncontrolled());
            }
            prepare(seed);
            world.log().record(listener.recordsLog());
            listener.begins(world);
            Execution execution =
                    new Execution(new RecoveryPhaseStrategy(strategy, target.workload(), monitors.goals()), listener);
            execution.run();
            monitors.end();
            system.executionEnded();
            if (execution.outcome instanceof Outcome.Passed) {
                end = execution.end();
            }
            return execution.outcome;
        } finally {
            world.log().notes().begin(false, "");
            heartbeat.setOpaque(0L);
        }
    }

    /** The loop of one execution: choose, apply, check. */
    private final class Execution {
        private final StepListener listener;
        private final Predicate<Cluster> ready = target.newReadiness();
        private RecoveryPhaseStrategy strategy;
        private long stepsBeforeReady;
        private Action action;
        private Outcome outcome;
        /** The number of steps reported to the listener. */
        private long reported;
        private boolean stuck;

        Execution(RecoveryPhaseStrategy strategy, StepListener listener) {
            this.strategy = strategy;
            this.listener = listener;
            world.readiness().set(ready == null && system.hasStarted());
        }

        /**
         * Runs the execution. If the scenario's code fails during a step, that step is still reported to a listener
         * that records the log.
         */
        void run() {
            try {
                world.run(this::next);
            } catch (HookError error) {
                if (listener.recordsLog() && reported < steps) {
                    reportFailedStep(error);
                }
                throw error;
            }
        }

        private void reportFailedStep(HookError error) {
            try {
                system.observe(() -> listener.stepped(world.history().current(), world));
            } catch (HookError | RuntimeException unreadable) {
                error.addSuppressed(unreadable);
            }
        }

        /** Checks the state after the last step, and takes the next step. Returns false if the execution is over. */
        private boolean next() {
            // If a handler waits, World.apply has not returned and has not ended the step.
            world.endStep();
            assert steps % STEPS_PER_SELF_CHECK != 0 || world.assertConsistent();
            outcome = action == null ? null : checked();
            if (outcome == null) {
                outcome = chosen();
            }
            if (outcome == null) {
                steps++;
                heartbeat.setOpaque(++totalSteps);
                world.apply(action);
            }
            return outcome == null;
        }

        /** Chooses the next action; returns the outcome if there is none. */
        private Outcome chosen() {
            if (!world.readiness().reached()) {
                world.readiness().set(!world.readiness().booting() && system.hasStarted()
                        && (ready == null || ready.test(world.cluster())));
                stepsBeforeReady = steps;
            }
            // The recovery phase has its own limits.
            if (system.isFinished() || !world.recoveryPhase().begun() && deliveriesUsedUp()) {
                return ended(strategy);
            }
            action = strategy.choose(world);
            boolean idle = action == null && world.ready().isEmpty() && !world.network().hasServiceTraffic();
            String handler = idle ? system.stuckHandler().orElse(null) : null;
            stuck = handler != null;
            if (stuck) {
                world.port().remark(new Remark(Remark.Topic.STUCK, handler));
            }
            return action == null ? roundEnded() : null;
        }

        /** Runs the final checks. If they pass and the execution continues, chooses the next action. */
        private Outcome roundEnded() {
            Outcome result = ended(strategy);
            if (!(result instanceof Outcome.Passed && strategy.completed() && world.recoveryPhase().isFollowed())
                    || stuck) {
                return result;
            }
            monitors.endRound();
            world.recoveryPhase().pass();
            strategy = strategy.forNextRound();
            return chosen();
        }

        /** Checks the step that has just ended; returns the outcome if the execution ends with it. */
        private Outcome checked() {
            if (action instanceof Intervention timed && timed.action() instanceof NextRound) {
                stepsBeforeReady = steps;
                monitors.nextRound();
            }
            reported = steps;
            listener.stepped(world.history().current(), world);
            Violation violation = world.uncontrolled() == null ? check() : null;
            if (world.uncontrolled() != null) {
                return new Outcome.Unsupported(world.uncontrolled());
            }
            return violation == null ? null : new Outcome.Violated(violation);
        }

        private boolean deliveriesUsedUp() {
            return options.limits().deliveriesUsedUp(world) || steps - stepsBeforeReady >= options.maxSteps();
        }

        /** Returns the reason why the execution ended without a violation. */
        ExecutionEnd end() {
            if (!world.readiness().reached()) {
                return system.hasStarted() ? ExecutionEnd.NOT_READY : ExecutionEnd.NOT_STARTED;
            } else if (stuck) {
                return ExecutionEnd.STUCK;
            } else if (strategy.completed() || world.recoveryPhase().passed() && !deliveriesUsedUp()) {
                return ExecutionEnd.RECOVERY_PHASE;
            } else if (world.recoveryPhase().begun() || deliveriesUsedUp()) {
                return ExecutionEnd.DELIVERY_LIMIT;
            }
            return options.limits().timeUsedUp(world) ? ExecutionEnd.TIME_LIMIT : ExecutionEnd.IDLE;
        }
    }

    /** Runs the final checks and returns the outcome. */
    private Outcome ended(RecoveryPhaseStrategy strategy) {
        // If the target does not declare a recovery time, the recovery phase between two rounds is only a quiet period.
        boolean afterRecovery = strategy.completed()
                && (target.recoveryMillis() > 0 || !world.recoveryPhase().isFollowed() || strategy.missed() != null);
        if (world.recoveryPhase().isRunning() && !strategy.completed()) {
            monitors.cutOff();
        }
        Violation violation = strategy.missed() != null ? strategy.missed() : monitors.atEnd(afterRecovery);
        if (world.uncontrolled() != null) {
            return new Outcome.Unsupported(world.uncontrolled());
        }
        return violation == null ? new Outcome.Passed() : new Outcome.Violated(violation, afterRecovery);
    }

    private Violation check() {
        if (system.isPreempted()) {
            unchecked = true;
            return monitors.afterEvents(world.acted());
        }
        return unchecked ? checkAll() : monitors.afterStep(world.acted());
    }

    private Violation checkAll() {
        unchecked = false;
        Violation violation = null;
        for (int node = 0; node < world.size() && violation == null; node++) {
            violation = monitors.afterStep(node);
        }
        return violation;
    }

    /** Returns the reason why the last execution ended. */
    public ExecutionEnd end() {
        return end;
    }

    /** Returns true if the last execution ran in full, and all its checks held. */
    public boolean passed() {
        return end != ExecutionEnd.FAILURE && end != ExecutionEnd.DELIVERY_LIMIT && undecided().isEmpty()
                && world.readiness().reached();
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
        heartbeat.setOpaque(++totalSteps);
        try {
            List<Event> events = new ArrayList<>();
            system.observe(() -> events.addAll(world.simulated() ? interventions() : world.history().events()));
            return events;
        } finally {
            heartbeat.setOpaque(0L);
        }
    }

    /** Returns the kind of message, timer or task that the last step handled, or an empty string. */
    public String lastStep() {
        StringBuilder kind = new StringBuilder();
        system.observe(() -> kind.append(world.history().current() instanceof Pending last ? last.kind() : ""));
        return kind.toString();
    }

    /** Returns the commands and faults of an execution in simulated time, including a final event. */
    private List<Event> interventions() {
        // If a handler returned before its fault was injected, only a plain delivery or arrival remains. Leave it out.
        List<Event> events = world.history().events().stream()
                .filter(event -> At.plain(event) instanceof Event.External)
                .collect(Collectors.toList());
        if (events.isEmpty() || !events.get(events.size() - 1).last() || world.recoveryPhase().passed()) {
            long nanos = world.nowNanos() - World.EPOCH_NANOS;
            events.add(new At(SimulatedTime.roundest(nanos, nanos + nanos / 10 + MILLISECOND), new End()));
        }
        return events;
    }

    /** Returns the {@linkplain TargetSystem#diagnose cause} of the current execution's hang. */
    public UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        return system.diagnose(hang);
    }

    /** Returns the number of steps in the last execution. */
    public long steps() {
        return steps;
    }

    public Target target() {
        return target;
    }

    /** Returns the ids of the invariants that a limit left undecided in the last execution. */
    public List<String> undecided() {
        return monitors.undecided();
    }

    public RunOptions options() {
        return options;
    }

    /**
     * Returns the number of the running step, counted over all executions, or 0 between executions. The number stops
     * changing if a handler hangs.
     */
    public long heartbeat() {
        long step = heartbeat.getOpaque();
        // Stopping a node with thousands of threads takes seconds, so each thread counts as a step.
        return step == 0 ? 0 : step + world.threads().visits();
    }

    /** Stops the previous execution. Returns false if the target showed uncontrolled behavior while stopping. */
    private boolean stopped() {
        UncontrolledBehavior known = world.uncontrolled();
        if (used) {
            world.stopAll();
        }
        return world.uncontrolled() == known;
    }

    private void prepare(long seed) {
        if (used && options.freshSystems()) {
            system.close();
            open();
        }
        used = true;
        steps = 0;
        unchecked = false;
        world.reset(seed);
        monitors.begin();
    }

    private void open() {
        system = target.open(world);
        world.connect(system);
    }

    @Override
    public void close() {
        heartbeat.setOpaque(++totalSteps);
        try {
            if (used) {
                world.stopAll();
            }
            system.close();
        } finally {
            heartbeat.setOpaque(0L);
        }
    }
}
