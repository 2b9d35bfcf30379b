package dev.heddle.harness.run;

import dev.heddle.harness.invariant.Goal;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.World;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A goal that must hold after the timers that are due by its deadline have run, and their work has settled.
 *
 * <p>Heartbeats and polls never end, and running them to a distant deadline is slow. So timers run in batches: each
 * lasts until all the application's timers that were pending at its start have run. After a few batches in which
 * nothing new has happened, the remaining timers count as periodic ones that change nothing.
 */
final class LastingGoal {
    static final Remark CUT_SHORT = new Remark(Remark.Topic.SOUGHT,
            "the later turns of periodic timers, which did not run up to the deadline of an eventually property");

    private static final int IDLE_BATCHES = 5;
    /** The least work in a batch. It takes a system with few timers all the way to its deadline. */
    private static final int MIN_BATCH_STEPS = 600;
    private static final long MIN_BATCH_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The longest time after the deadline in which work that is under way may finish. */
    private static final long MAX_SETTLING_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The results of looking at the goal. */
    enum Status {
        /** More timers have to run. */
        OPEN,
        /** No timer is due by the deadline, or only idle ones, and the goal holds. */
        HOLDS,
        /** The deadline has passed, and the goal does not hold. */
        MISSED
    }

    final Goal goal;
    private final long dueNanos;
    private final long withinNanos;
    private final GoalSamples samples = new GoalSamples();
    private long settledNanos;
    private boolean heldAtDeadline;
    private boolean lastBatchChangedNothing;
    private int batches;
    private int idleBatches;
    private long batchEndNanos;
    private long batchEndStep;
    private long longestWaitNanos;
    private Map<ReadValue, String> readings = Map.of();

    LastingGoal(Goal goal, long beginNanos, long dueNanos) {
        this.goal = goal;
        this.dueNanos = dueNanos;
        withinNanos = dueNanos - beginNanos;
        // A goal must hold once by its deadline anyway, so with a short deadline it has always held recently.
        settledNanos = withinNanos <= MAX_SETTLING_NANOS ? dueNanos + withinNanos : dueNanos;
    }

    /** Gives the work of a probe or a query as much time as the work of an earlier command. */
    void commandSent(long nowNanos) {
        settledNanos = Math.max(settledNanos, nowNanos + withinNanos);
    }

    /** Checks the goal at its deadline, while the recovery phase still waits for other goals. */
    Status checkMeanwhile(World world, long nextTimerNanos) {
        allowSettlingIfHeld(world, nextTimerNanos);
        if (heldAtDeadline || nextTimerNanos <= dueNanos) {
            return Status.OPEN;
        }
        Status status = checkAfterDeadline(world, nextTimerNanos);
        heldAtDeadline = status == Status.HOLDS;
        return status;
    }

    /** Checks the goal before the next timer fires. */
    Status check(World world, long nextTimerNanos) {
        allowSettlingIfHeld(world, nextTimerNanos);
        if (nextTimerNanos > dueNanos) {
            return checkAfterDeadline(world, nextTimerNanos);
        }
        if (nextTimerNanos <= batchEndNanos || world.history().steps() < batchEndStep) {
            return Status.OPEN;
        }
        beginBatch(world);
        if (idleBatches < IDLE_BATCHES || goal.isAwaited()) {
            return Status.OPEN;
        }
        world.port().remark(CUT_SHORT);
        return Status.HOLDS;
    }

    /**
     * Allows time after the deadline if the goal holds shortly before it. A goal that has been false for longer is not
     * waiting for work that is under way, and a late timer must not repair it.
     */
    private void allowSettlingIfHeld(World world, long nextTimerNanos) {
        long latestNanos = dueNanos + Math.min(withinNanos, MAX_SETTLING_NANOS);
        boolean nearDeadline = nextTimerNanos > dueNanos - MAX_SETTLING_NANOS && world.nowNanos() <= dueNanos;
        if (!nearDeadline) {
            return;
        }
        boolean holds = !goal.isAwaited();
        long fromNanos = Math.max(world.nowNanos(), dueNanos - MAX_SETTLING_NANOS);
        samples.add(holds, Math.min(nextTimerNanos, dueNanos) - fromNanos);
        if (holds) {
            settledNanos = Math.max(settledNanos, latestNanos);
        }
    }

    private Status checkAfterDeadline(World world, long nextTimerNanos) {
        Status status = statusAfterDeadline(world, nextTimerNanos);
        // Slow periodic work looks exactly like a condition that keeps breaking, so neither verdict would be safe.
        if (status == Status.HOLDS && world.nowNanos() > dueNanos && samples.flaps()) {
            goal.giveUp("it keeps becoming false again, and holds only for moments; fix that or, if periodic work"
                    + " is the cause, let the condition allow for that work");
        }
        return status;
    }

    private Status statusAfterDeadline(World world, long nextTimerNanos) {
        if (nextTimerNanos > settledNanos) {
            return goal.isAwaited() ? Status.MISSED : Status.HOLDS;
        }
        boolean inFlight = !world.ready().isEmpty() || world.network().activeCount() > 0;
        return inFlight || goal.isAwaited() ? Status.OPEN : Status.HOLDS;
    }

    private void beginBatch(World world) {
        long waitNanos = Math.max(MIN_BATCH_NANOS, world.lastApplicationTimerBy(dueNanos) - world.nowNanos());
        Map<ReadValue, String> current = goal.readings();
        lastBatchChangedNothing = batches > 0 && current.equals(readings);
        // A longer wait than any before is a new timer or a backoff, and not the next turn of a loop.
        boolean news = waitNanos > longestWaitNanos + MIN_BATCH_NANOS || !lastBatchChangedNothing;
        idleBatches = news ? 0 : idleBatches + 1;
        batches++;
        readings = current;
        longestWaitNanos = Math.max(longestWaitNanos, waitNanos);
        batchEndNanos = world.nowNanos() + waitNanos;
        batchEndStep = world.history().steps() + MIN_BATCH_STEPS;
    }

    /** Returns true if all timers that were pending at some point have run, and nothing new has happened. */
    boolean hasBeenIdle() {
        return idleBatches > 0;
    }

    /** Returns true if the goal holds, and its readings have not changed in the last whole batch, or since. */
    boolean holdsSteadily() {
        return lastBatchChangedNothing && !goal.isAwaited() && goal.readings().equals(readings);
    }
}
