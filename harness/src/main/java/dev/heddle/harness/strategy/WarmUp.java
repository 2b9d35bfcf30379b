package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.Readiness;
import dev.heddle.harness.world.World;
import java.time.Duration;

/**
 * A strategy that lets the system run without commands and faults until it is {@linkplain Readiness ready}, and then
 * delegates to another strategy.
 *
 * <p>Many systems need some time before they serve clients, and do not signal when they are ready. So some executions
 * with a time limit wait for a random fraction of that time. Otherwise, an execution that has only a few commands would
 * send all of them in its first seconds.
 */
public final class WarmUp implements Strategy {
    /** The limits within which a system must become ready. */
    private static final Limits UNTIL_READY = Limits.ofTime(Duration.ofMinutes(10));

    /** The fraction of executions that wait for a random time. */
    private static final double WAITING_SHARE = 1.0 / 3;

    private final Strategy after;
    private final long waitNanos;
    private boolean over;

    /**
     * @param rng a separate generator, so that the strategy's choices are unaffected
     * @param longestNanos the longest random wait; 0 for none
     */
    public WarmUp(Strategy after, Rng rng, long longestNanos) {
        this.after = after;
        waitNanos = rng.chance(WAITING_SHARE) ? (long) (rng.nextDouble() * longestNanos) : 0;
    }

    @Override
    public Action choose(World world) {
        Readiness readiness = world.readiness();
        over |= readiness.reached() && waitNanos == 0;
        if (over || readiness.booting()) {
            return after.choose(world);
        } else if (readiness.reached()) {
            long leftNanos = waitNanos - readiness.elapsedNanos();
            over = leftNanos <= 0 || world.time().nextNanos() - world.nowNanos() > leftNanos;
            return over ? after.choose(world) : next(world);
        }
        boolean hopeless = world.deliveries() >= UNTIL_READY.deliveries()
                || world.nowNanos() - World.EPOCH_NANOS >= UNTIL_READY.nanos();
        return hopeless ? null : next(world);
    }

    /** Returns the next action according to the recovery phase's rule, or null if nothing is pending. */
    private static Action next(World world) {
        Action oldest = world.model().oldest();
        return oldest != null ? oldest : world.model().dueFirst();
    }
}
