package dev.heddle.harness.run;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;

/**
 * The options of an execution.
 *
 * @param maxDeliveries the maximum number of deliveries
 * @param checkEvery the number of steps between two checks of the invariants
 * @param freshSystems true to create a new actor system for each execution, false to reuse one with the same results
 */
public record RunOptions(
        NetworkKind network, Timing timing, long maxDeliveries, int checkEvery, boolean freshSystems) {
    /** The default maximum number of deliveries. */
    public static final long DEFAULT_MAX_DELIVERIES = 500;
    private static final long STEPS_PER_DELIVERY = 16;

    public RunOptions {
        if (maxDeliveries < 1 || checkEvery < 1) {
            throw new IllegalArgumentException("maxDeliveries and checkEvery must be positive");
        }
    }

    /**
     * Returns the maximum number of steps. Most faults are not deliveries, so a strategy could otherwise choose faults
     * forever.
     */
    public long maxSteps() {
        return maxDeliveries > Long.MAX_VALUE / STEPS_PER_DELIVERY
                ? Long.MAX_VALUE
                : maxDeliveries * STEPS_PER_DELIVERY;
    }

    /** Returns the options for replaying a schedule with this header. */
    public static RunOptions of(Header header) {
        return on(header.network()).withTiming(header.timing()).withCheckEvery(header.checks().every());
    }

    /** Returns the default options for a network. */
    public static RunOptions on(NetworkKind network) {
        return new RunOptions(network, Timing.ASYNCHRONOUS, DEFAULT_MAX_DELIVERIES, 1, false);
    }

    public RunOptions withTiming(Timing other) {
        return new RunOptions(network, other, maxDeliveries, checkEvery, freshSystems);
    }

    public RunOptions withMaxDeliveries(long limit) {
        return new RunOptions(network, timing, limit, checkEvery, freshSystems);
    }

    public RunOptions withCheckEvery(int steps) {
        return new RunOptions(network, timing, maxDeliveries, steps, freshSystems);
    }

    public RunOptions withFreshSystems(boolean fresh) {
        return new RunOptions(network, timing, maxDeliveries, checkEvery, fresh);
    }
}
