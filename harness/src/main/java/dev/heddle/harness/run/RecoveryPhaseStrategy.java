package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Goal;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Timer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The fixed rule that chooses the steps of one recovery phase.
 *
 * <p>In a recovery phase every node is up, and messages are delivered in the order in which they were sent. The timer
 * that is due first fires only if no message is pending, as if messages took no time. If nothing is pending, a
 * {@linkplain Workload#probe probe} is sent to each node in turn. Once all goals hold, timers go on firing for the
 * sake of each {@link LastingGoal}. The recovery phase is over when those are met, when its time is used up, or when an
 * invariant misses its own {@linkplain Goal deadline}.
 */
final class RecoveryPhaseStrategy implements Strategy {
    /** The maximum number of deliveries in a recovery phase. If it is reached, liveness is not checked. */
    static final int MAX_DELIVERIES = 20_000;
    private static final int MAX_PERIODIC_DELIVERIES = 200_000;
    private static final int MAX_DELIVERIES_UNDER_LOAD = 3_000_000;

    /** The longest wait for the aftereffects of faults. It is TCP's longest pause, and also ends a hung shutdown. */
    private static final long MAX_AFTEREFFECT_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The parts of a recovery phase, in order. */
    private enum Stage {
        NEW,
        /** The nodes that are down start. */
        STARTING,
        /** The last effects of faults wear off. The deadlines have not started yet. */
        AFTEREFFECTS,
        /** A load goes on until the system has recovered under it. The other deadlines start when it has ended. */
        UNDER_LOAD,
        /** Some goal does not hold yet. */
        AWAITING,
        /** All goals have held, but some must last. */
        LASTING
    }

    private final RecoveryStarts starts = new RecoveryStarts();
    private final RecoveryProbes probes;
    private final List<Goal> goals;
    private final Supplier<Optional<LoadGate>> loadGate;
    private final List<LastingGoal> lasting = new ArrayList<>();
    private final List<Goal> met = new ArrayList<>();
    private Stage stage = Stage.NEW;
    private List<BooleanSupplier> aftereffects = List.of();
    private @Nullable GoalDeadlines deadlines;
    private long lastDelivery;
    private long overNanos;
    private boolean triedToEndEarly;
    private boolean completed;
    private @Nullable Violation missed;

    /** @param loadGate returns the gate of the execution's load, if it has one */
    RecoveryPhaseStrategy(Workload workload, List<Goal> goals, Supplier<Optional<LoadGate>> loadGate) {
        this(new RecoveryProbes(workload, 0), goals, loadGate);
    }

    private RecoveryPhaseStrategy(RecoveryProbes probes, List<Goal> goals, Supplier<Optional<LoadGate>> loadGate) {
        this.loadGate = loadGate;
        this.probes = probes;
        this.goals = goals;
    }

    /** Returns the strategy for the next round's recovery phase. Its probes continue the numbering. */
    RecoveryPhaseStrategy forNextRound() {
        return new RecoveryPhaseStrategy(probes.forNextRound(), goals, Optional::empty);
    }

    /** Returns true if the recovery phase ran to completion, so that liveness properties can be checked. */
    boolean completed() {
        return completed;
    }

    /** Returns the violation of the invariant whose deadline ended the recovery phase early, or null. */
    @Nullable
    Violation missed() {
        return missed;
    }

    /** Returns the goals that have passed their final check before the end of the recovery phase. */
    List<Goal> met() {
        return met;
    }

    @Override
    public @Nullable Action choose(World world) {
        assert world.phases().isRecovering() : "the recovery phase has not begun";
        if (stage == Stage.NEW) {
            lastDelivery = world.deliveries() + MAX_DELIVERIES;
            stage = Stage.STARTING;
        }
        Action start = starts.next(world);
        if (start != null) {
            return start;
        }
        return switch (stage) {
            case NEW, STARTING -> beginAftereffects(world);
            case AFTEREFFECTS -> awaitAftereffects(world);
            case UNDER_LOAD -> underLoad(world);
            case AWAITING, LASTING -> pursueGoals(world);
        };
    }

    private @Nullable Action beginAftereffects(World world) {
        aftereffects = world.port().marks().aftereffects();
        stage = Stage.AFTEREFFECTS;
        return awaitAftereffects(world);
    }

    private @Nullable Action awaitAftereffects(World world) {
        boolean hasLoad = world.load().flow().isPresent();
        long extraDeliveries = hasLoad ? MAX_DELIVERIES_UNDER_LOAD : periodicDeliveries(world);
        if (world.deliveries() >= lastDelivery + extraDeliveries) {
            return null;
        }
        Action oldest = world.model().oldest();
        aftereffects.removeIf(lasts -> !lasts.getAsBoolean());
        if (!aftereffects.isEmpty()) {
            if (oldest != null) {
                return oldest;
            }
            if (nextTimerNanos(world) <= world.phases().recoveryBeginNanos() + MAX_AFTEREFFECT_NANOS) {
                return world.model().dueFirst();
            }
        }
        if (hasLoad) {
            stage = Stage.UNDER_LOAD;
            starts.backlogIsOver();
            loadGate.get().ifPresent(LoadGate::faultsAreOver);
            return underLoad(world);
        }
        startDeadlines(world);
        return oldest != null ? oldest : awaitGoals(world);
    }

    private @Nullable Action pursueGoals(World world) {
        if (world.deliveries() >= lastDelivery + periodicDeliveries(world)) {
            return endAtDeliveryLimit(world);
        }
        Action oldest = world.model().oldest();
        if (oldest != null) {
            return oldest;
        }
        return stage == Stage.AWAITING ? awaitGoals(world) : runRemainingTimers(world);
    }

    /** Ends the recovery phase. It counts as complete only if the timers that it cuts off seem to change nothing. */
    private @Nullable Action endAtDeliveryLimit(World world) {
        completed = stage == Stage.LASTING && lasting.stream().allMatch(LastingGoal::holdsSteadily);
        if (completed) {
            world.port().remark(LastingGoal.CUT_SHORT);
        }
        return null;
    }

    /** Returns the next step under load, or null if the system has not kept up, so that its backlog is endless. */
    private @Nullable Action underLoad(World world) {
        Optional<LoadGate.Recovery> result = loadGate.get().map(LoadGate::recovery);
        if (result.filter(LoadGate.Recovery.HOPELESS::equals).isPresent()) {
            return null;
        }
        boolean goesOn = result.map(LoadGate.Recovery.OPEN::equals).orElseGet(() -> lastsWithoutJudge(world));
        if (goesOn) {
            return world.time().next();
        }
        world.load().flow().orElseThrow().stop();
        lastDelivery = world.deliveries() + MAX_DELIVERIES;
        startDeadlines(world);
        return pursueGoals(world);
    }

    /** Returns true while a load that nothing judges should go on: for the length of the recovery phase, at most. */
    private boolean lastsWithoutJudge(World world) {
        long endNanos = Math.min(world.load().flow().orElseThrow().endNanos(), world.phases().recoveryDeadlineNanos());
        return world.time().nextNanos() < endNanos && world.deliveries() < lastDelivery + MAX_DELIVERIES_UNDER_LOAD;
    }

    private static long nextTimerNanos(World world) {
        Timer due = world.model().dueFirst();
        return due == null ? Long.MAX_VALUE : due.deadlineNanos();
    }

    private void startDeadlines(World world) {
        assert deadlines == null : "the deadlines of a recovery phase start twice";
        stage = Stage.AWAITING;
        long beginNanos = world.nowNanos();
        overNanos = beginNanos + (world.phases().recoveryDeadlineNanos() - world.phases().recoveryBeginNanos());
        probes.begin(world);
        deadlines = new GoalDeadlines(goals, beginNanos, overNanos);
        for (Goal goal : goals) {
            if (goal.mustLast()) {
                lasting.add(new LastingGoal(goal, beginNanos, deadlines.dueNanos(goal)));
            }
        }
    }

    private GoalDeadlines deadlines() {
        return Objects.requireNonNull(deadlines, "the deadlines have not started");
    }

    /** Returns the extra deliveries allowed for heartbeats and gossip: one for each simulated millisecond so far. */
    private long periodicDeliveries(World world) {
        long millis = TimeUnit.NANOSECONDS.toMillis(world.nowNanos() - world.phases().recoveryBeginNanos());
        return world.simulated() ? Math.min(millis, MAX_PERIODIC_DELIVERIES) : 0;
    }

    private @Nullable Action awaitGoals(World world) {
        starts.backlogIsOver();
        Optional<Workload.Draw> probe = probes.draw();
        // A goal may hold only because no probe has asked for anything yet.
        boolean owesFirstProbe = probe.isPresent() && !probes.hasSent();
        if (!owesFirstProbe) {
            boolean allHold = deadlines().checkGoals();
            if (allHold) {
                return whenAllHold(world);
            }
        }
        Timer due = world.model().dueFirst();
        long dueNanos = due == null ? Long.MAX_VALUE : due.deadlineNanos();
        probes.plan(world.nowNanos(), dueNanos, deadlines());
        if (probe.isPresent() && probes.isDue()) {
            world.census().probesBegin();
            return send(probes.address(probe.get()), world);
        }
        Command query = deadlines().query(dueNanos);
        if (query != null) {
            return send(query, world);
        }
        missed = deadlines().missedBefore(dueNanos);
        if (missed != null || dueNanos > overNanos) {
            return complete();
        }
        for (LastingGoal lastingGoal : lasting) {
            LastingGoal.Status status = lastingGoal.checkMeanwhile(world, dueNanos);
            if (status == LastingGoal.Status.MISSED) {
                judge(lastingGoal.goal);
                return complete();
            }
        }
        probes.timerFires();
        return due;
    }

    private Action send(Command command, World world) {
        lasting.forEach(lastingGoal -> lastingGoal.commandSent(world.nowNanos()));
        return command.masked(world.operator());
    }

    private @Nullable Action whenAllHold(World world) {
        if (lasting.isEmpty()) {
            return complete();
        }
        stage = Stage.LASTING;
        // Judge the other liveness properties now, because the remaining timers may run far beyond their deadlines.
        for (Goal goal : goals) {
            if (goal.within() != null && !goal.mustLast()) {
                judge(goal);
            }
        }
        return runRemainingTimers(world);
    }

    private @Nullable Action runRemainingTimers(World world) {
        for (Iterator<LastingGoal> open = lasting.iterator(); open.hasNext();) {
            LastingGoal lastingGoal = open.next();
            LastingGoal.Status status = lastingGoal.check(world, nextTimerNanos(world));
            if (status != LastingGoal.Status.OPEN) {
                judge(lastingGoal.goal);
                open.remove();
            }
        }
        if (missed != null || lasting.isEmpty()) {
            return complete();
        }
        boolean idle = lasting.stream().allMatch(LastingGoal::hasBeenIdle);
        if (idle && world.phases().continuesAfterRecovery() && !triedToEndEarly) {
            return endEarly(world);
        }
        return world.model().dueFirst();
    }

    /**
     * Leaves the later turns of periodic timers to the execution's last recovery phase. Only a pass may end early,
     * because a failed round is the last one in its schedule, and must replay in the same way.
     */
    private @Nullable Action endEarly(World world) {
        triedToEndEarly = true;
        List<Goal> open = goals.stream().filter(goal -> !met.contains(goal)).toList();
        if (open.stream().anyMatch(goal -> goal.violation() != null)) {
            return world.model().dueFirst();
        }
        met.addAll(open);
        world.port().remark(LastingGoal.CUT_SHORT);
        return complete();
    }

    /** Runs a goal's final check. */
    private void judge(Goal goal) {
        Violation violation = goal.violation();
        if (violation == null) {
            met.add(goal);
        } else if (missed == null) {
            missed = deadlines().withDeadline(violation, goal);
        }
    }

    /** Ends the recovery phase, and returns the null that tells the coordinator so. */
    private @Nullable Action complete() {
        completed = true;
        return null;
    }
}
