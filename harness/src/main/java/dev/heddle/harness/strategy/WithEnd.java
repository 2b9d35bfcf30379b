package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;

/**
 * A wrapper that delegates to another strategy until that strategy ends or a limit is reached. Then it ends the
 * execution, or begins the recovery phase.
 */
public final class WithEnd implements Strategy {
    private final Strategy before;
    private final long deliveries;
    private final long nanos;

    /** Null for an execution without a recovery phase. */
    private final Settle settle;

    private WithEnd(Strategy before, long deliveries, long nanos, Settle settle) {
        this.before = before;
        this.deliveries = deliveries;
        this.nanos = nanos;
        this.settle = settle;
    }

    /**
     * Ends an execution at its limits or, with probability {@code share}, begins a recovery phase at a random point
     * before the limits.
     *
     * @param rng a separate generator, so that the strategy's choices are unaffected
     * @param settleMillis the length of the recovery phase; 0 for none
     */
    public static WithEnd of(Strategy strategy, Rng rng, Limits limits, int settleMillis, double share) {
        if (settleMillis == 0 || !rng.chance(share)) {
            return new WithEnd(strategy, limits.deliveries(), limits.nanos(), null);
        }
        int most = (int) Math.min(limits.deliveries(), Integer.MAX_VALUE);
        int deliveries = rng.nextInt(most);
        long nanos = limits.timed() ? (long) ((double) deliveries / most * limits.nanos()) : limits.nanos();
        return new WithEnd(strategy, deliveries, nanos, new Settle(settleMillis));
    }

    /**
     * Returns a copy whose recovery phase, if it has one, begins at the given time, unless the limits require an
     * earlier start.
     */
    public WithEnd settlingAt(long otherNanos, Limits limits) {
        return settle == null
                ? this
                : new WithEnd(before, limits.deliveries() / 2, Math.min(otherNanos, limits.nanos()), settle);
    }

    /** Returns the simulated time after which the strategy ends, or {@link Long#MAX_VALUE}. */
    public long nanos() {
        return nanos;
    }

    @Override
    public Action choose(World world) {
        // A schedule in simulated time does not list boots, so its replay could not start the recovery phase between
        // two of them.
        boolean booting = world.simulated() && world.deliveries() < world.size();
        Action chosen = isOver(world) && !booting ? null : before.choose(world);
        return chosen == null ? settle : chosen;
    }

    @Override
    public boolean atOnce() {
        return before.atOnce();
    }

    @Override
    public boolean outOfTime(World world) {
        return world.readiness().reached() && world.readiness().elapsedNanos() >= nanos;
    }

    /** Returns true if a limit has been reached. */
    boolean isOver(World world) {
        return world.readiness().reached() && world.readiness().deliveries() >= deliveries || outOfTime(world);
    }
}
