package dev.heddle.harness.run;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitors;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.world.BlockedJob;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.phase.Phase;
import dev.heddle.harness.world.phase.PhaseView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rules for each {@link Phase} of an execution: when the startup is over, which strategy chooses the next step, and
 * how a round ends.
 */
final class PhaseDriver {
    private final Target target;
    private final RunOptions options;
    private final World world;
    private final PhaseView phases;
    private final Monitors monitors;

    private TargetSystem system;
    private Strategy strategy;
    private RecoveryPhaseStrategy recovery;
    private Optional<Predicate<Cluster>> readiness = Optional.empty();
    private List<Judge> judges = List.of();

    /** The gate of the execution's load, once one that a judge watches has begun. */
    private Optional<LoadGate> loadGate = Optional.empty();

    /** True if nothing is left to do, although a handler is still waiting. */
    private boolean stuck;

    PhaseDriver(Target target, RunOptions options, World world, Monitors monitors) {
        this.target = target;
        this.options = options;
        this.world = world;
        this.monitors = monitors;
        phases = world.phases();
    }

    /** Lets the recovery under a load be judged, in all executions. */
    void watchLoadsWith(List<Judge> all) {
        judges = all;
    }

    /** Begins an execution. The strategy chooses all steps except those of recovery phases. */
    @Initializer
    void begin(TargetSystem newSystem, Strategy newStrategy) {
        system = newSystem;
        strategy = newStrategy;
        recovery = new RecoveryPhaseStrategy(target.workload(), monitors.goals(), this::loadGate);
        loadGate = Optional.empty();
        readiness = target.newReadiness();
        stuck = false;
        if (readiness.isEmpty() && system.hasStarted()) {
            // There is nothing to wait for, so the boots are part of the first round.
            world.operator().becomeReady();
        }
    }

    /** Returns the next action, or null if the round is over. */
    @Nullable
    Action choose() {
        if (!phases.isReady() && isStartupOver()) {
            world.operator().becomeReady();
        }
        if (system.isFinished()) {
            return null;
        }
        // The other phases have their own limits.
        if (phases.current() == Phase.FAULTS && isRoundUsedUp()) {
            return null;
        }
        Action action = phases.isRecovering() ? recovery.choose(world) : strategy.choose(world);
        if (action == null) {
            detectStuckHandler();
        }
        return action;
    }

    private boolean isStartupOver() {
        if (world.nodeSet().isBooting() || !system.hasStarted()) {
            return false;
        }
        return readiness.isEmpty() || readiness.get().test(world.cluster());
    }

    private boolean isRoundUsedUp() {
        // A replayed load is limited by its length.
        if (strategy instanceof Strategy.WithOwnLimits || world.load().flow().isPresent()) {
            return false;
        }
        return options.limits().deliveriesUsedUp(phases) || phases.stepsInRound() >= options.maxSteps();
    }

    private void detectStuckHandler() {
        if (!world.ready().isEmpty() || world.network().hasServiceTraffic()) {
            return;
        }
        List<BlockedJob> jobs = system.blockedJobs();
        if (!jobs.isEmpty()) {
            stuck = true;
            world.port().remark(new Remark(Remark.Topic.STUCK, jobs.get(0).place()));
        }
        jobs.stream().filter(job -> !job.awaitsWork() && !mayBeWoken(job))
                .forEach(job -> world.port().question(job.question()));
    }

    /** Returns true if the end of the round, and not the application, may be the reason why a job still waits. */
    private boolean mayBeWoken(BlockedJob job) {
        boolean isIdle = world.armed().isEmpty() && world.network().activeCount() == 0;
        if (world.port().excuses().forTroubleOn(job.node()) == Excuse.VALID) {
            return !isIdle || !phases.isRecovering();
        }
        return !isIdle && (!world.simulated() || world.nowNanos() - job.sinceNanos() < BlockedJob.PATIENCE_NANOS);
    }

    /** Notifies the monitors if the step that has just ended began another round. */
    void stepEnded() {
        if (phases.lastStepBeganNextRound()) {
            monitors.nextRound();
        }
        if (loadGate.isEmpty() && world.load().flow().isPresent()) {
            loadGate = judges.stream().flatMap(judge -> judge.watch(world.load().flow().get()).stream()).findFirst();
        }
        loadGate.ifPresent(LoadGate::stepEnded);
    }

    Optional<LoadGate> loadGate() {
        return loadGate;
    }

    /** Runs the final checks of a round that is over. Returns null if they pass. */
    Outcome.@Nullable Violated checkRound() {
        if (!phases.isRecovering()) {
            return checkSafety();
        }
        if (!recovery.completed()) {
            monitors.cutOff(recovery.met(), whyCutOff());
            return checkSafety();
        }
        if (recovery.missed() != null) {
            return Outcome.Violated.ofLiveness(recovery.missed());
        }
        // If the target does not declare a recovery time, the recovery phase between two rounds is only a quiet period.
        boolean onlyQuietPeriod = target.recoveryMillis() == 0 && phases.continuesAfterRecovery();
        return onlyQuietPeriod ? checkSafety() : checkSafetyAndLiveness();
    }

    private String whyCutOff() {
        return "the recovery phase reached its limit of steps"
                + world.history().busiestReceiver().map(name -> ", in which " + name + " was the busiest").orElse("")
                + "; look there for a livelock or a flood of messages";
    }

    private Outcome.@Nullable Violated checkSafety() {
        Violation violation = monitors.checkEnd(Monitors.RoundEnd.UNRECOVERED, recovery.met());
        return violation == null ? null : new Outcome.Violated(violation);
    }

    private Outcome.@Nullable Violated checkSafetyAndLiveness() {
        Violation violation = monitors.checkEnd(Monitors.RoundEnd.RECOVERED, recovery.met());
        return violation == null ? null : Outcome.Violated.ofLiveness(violation);
    }

    /** Returns true if the execution goes on after a round that has passed its final checks. */
    boolean continuesAfterRound() {
        return hasCompletedRecovery() && phases.continuesAfterRecovery() && !stuck;
    }

    private boolean hasCompletedRecovery() {
        return phases.current() == Phase.RECOVERY && recovery.completed();
    }

    /** Returns true if the last thing that the execution has done is a whole recovery phase, with all links working. */
    boolean hasRecovered() {
        boolean completed = phases.isBetweenRounds() || hasCompletedRecovery();
        return completed && world.simulated() && world.network().severed() == 0;
    }

    /** Returns control to the strategy, which may begin another round. */
    void passRound() {
        assert continuesAfterRound() : "a round passes without a complete recovery phase";
        monitors.endRound();
        world.operator().passRound();
        recovery = recovery.forNextRound();
    }

    /** Returns the reason why the execution ended without a violation. */
    ExecutionEnd end() {
        if (stuck && phases.isReady()) {
            return ExecutionEnd.STUCK;
        }
        return switch (phases.current()) {
            case STARTUP, EARLY_RECOVERY -> system.hasStarted() ? ExecutionEnd.NOT_READY : ExecutionEnd.NOT_STARTED;
            case FAULTS -> endWithoutRecovery();
            case RECOVERY -> recovery.completed() ? ExecutionEnd.RECOVERY_PHASE : ExecutionEnd.DELIVERY_LIMIT;
            case BETWEEN_ROUNDS -> isRoundUsedUp() ? ExecutionEnd.DELIVERY_LIMIT : ExecutionEnd.RECOVERY_PHASE;
        };
    }

    private ExecutionEnd endWithoutRecovery() {
        if (isRoundUsedUp()) {
            return ExecutionEnd.DELIVERY_LIMIT;
        }
        return options.limits().timeUsedUp(phases) ? ExecutionEnd.TIME_LIMIT : ExecutionEnd.IDLE;
    }
}
