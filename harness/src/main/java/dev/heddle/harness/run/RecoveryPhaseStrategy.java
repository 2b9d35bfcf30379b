package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Addressees;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.invariant.Goal;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Timer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The fixed rule that chooses the steps of one recovery phase.
 *
 * <p>In a recovery phase every node is up, and messages are delivered in the order in which they were sent. The timer
 * that is due first fires only if no message is pending, as if messages took no time. If nothing is pending, a
 * {@linkplain Workload#probe probe} is sent to each node in turn. The recovery phase is over as soon as nothing is
 * pending or awaited, when its time is used up, or when an invariant misses its own {@linkplain Goal deadline}.
 */
final class RecoveryPhaseStrategy implements Strategy {
    /** The maximum number of deliveries in a recovery phase. If it is reached, liveness is not checked. */
    static final int MAX_DELIVERIES = 20_000;
    private static final int MAX_PERIODIC_DELIVERIES = 200_000;

    /** The number of initial timers that are each followed by a probe. Each probe can start a retry timer. */
    private static final int EAGER_PROBES = 100;

    /** The approximate number of later rounds of probes, which are spread over the time until the next deadline. */
    private static final int PROBE_ROUNDS = 100;

    private final Workload workload;
    private final List<Goal> goals;
    private GoalDeadlines deadlines;
    private long lastDelivery;
    private long beginNanos;
    private int started;
    private int earlierProbes;
    private int probes;
    private int probesLeft;
    private boolean timerFired;
    private long nextRoundNanos;
    private Addressees probed;
    private boolean completed;
    private Violation missed;

    RecoveryPhaseStrategy(Workload workload, List<Goal> goals) {
        this.workload = workload;
        this.goals = goals;
    }

    /** Returns the strategy for the next round's recovery phase. Its probes continue the numbering. */
    RecoveryPhaseStrategy forNextRound() {
        RecoveryPhaseStrategy next = new RecoveryPhaseStrategy(workload, goals);
        next.earlierProbes = earlierProbes + probes;
        return next;
    }

    /** Returns true if the recovery phase ran to completion, so that liveness properties can be checked. */
    boolean completed() {
        return completed;
    }

    /** Returns the violation of the invariant whose deadline ended the recovery phase early, or null. */
    Violation missed() {
        return missed;
    }

    @Override
    public Action choose(World world) {
        if (deadlines == null) {
            begin(world);
        }
        Action start = start(world);
        if (start != null) {
            return start;
        }
        if (world.deliveries() >= lastDelivery + periodicDeliveries(world)) {
            return null;
        }
        Action oldest = world.model().oldest();
        return oldest != null ? oldest : whenIdle(world);
    }

    private void begin(World world) {
        lastDelivery = world.deliveries() + MAX_DELIVERIES;
        beginNanos = world.nowNanos();
        probed = new Addressees(world.nodeSet(), workload);
        probesLeft = probed.size();
        deadlines = new GoalDeadlines(goals, beginNanos, world.phases().recoveryDeadlineNanos());
    }

    /** Returns the action that starts the next node that is down, or null. */
    private Action start(World world) {
        while (started < world.size()) {
            Node node = world.nodes().get(started);
            // Without a fault, an actor that has stopped did so deliberately, and nothing would restart it.
            if (world.terminated(node) && !world.faultFree()) {
                return new Crash(node.name());
            }
            started++;
            if (!node.up()) {
                return node.incarnation() == 0 ? new Boot(node.name()) : new Recover(node.name());
            }
        }
        return null;
    }

    /** Returns the extra deliveries allowed for heartbeats and gossip: one for each simulated millisecond so far. */
    private long periodicDeliveries(World world) {
        long millis = TimeUnit.NANOSECONDS.toMillis(world.nowNanos() - beginNanos);
        return world.simulated() ? Math.min(millis, MAX_PERIODIC_DELIVERIES) : 0;
    }

    private Action whenIdle(World world) {
        Workload.Draw probe = workload.probe(earlierProbes + probes);
        if ((probe == null || probes > 0) && !deadlines.awaited()) {
            completed = true;
            return null;
        }
        Timer due = world.model().dueFirst();
        long dueNanos = due == null ? Long.MAX_VALUE : due.deadlineNanos();
        if (timerFired) {
            timerFired = false;
            planProbes(world.nowNanos(), dueNanos);
        }
        if (probe != null && probesLeft > 0) {
            probesLeft--;
            world.census().probesBegin();
            Node receiver = probed.inTurn(probes++, node -> probe.receivers().test(node.name()));
            return new Command(Workload.PROBER, receiver.name(), probe.text()).masked(world.operator());
        }
        Command query = deadlines.query(dueNanos);
        if (query != null) {
            return query.masked(world.operator());
        }
        missed = deadlines.missedBefore(dueNanos);
        if (missed != null || dueNanos > world.phases().recoveryDeadlineNanos()) {
            completed = true;
            return null;
        }
        timerFired = true;
        return due;
    }

    /**
     * Sets the number of probes before the next timer. A round covers all nodes, since perhaps only one of them will
     * reply.
     */
    private void planProbes(long nowNanos, long dueNanos) {
        if (probes < probed.size() + EAGER_PROBES) {
            probesLeft = 1;
        } else if (dueNanos > nextRoundNanos) {
            long deadlineNanos = deadlines.nextNanos();
            nextRoundNanos = Math.min(deadlineNanos, nowNanos + (deadlineNanos - beginNanos) / PROBE_ROUNDS);
            probesLeft = probed.size();
        }
    }
}
