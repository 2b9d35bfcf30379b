package dev.heddle.harness.run;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.Timing;
import java.util.Set;

/**
 * The options of an execution.
 *
 * @param real the replacements that are turned off
 * @param limits the length of an execution
 * @param freshSystems true to create a new actor system for each execution, false to reuse one; the results are the
 *     same
 */
public record RunOptions(
        NetworkKind network, Timing timing, Set<Replacement> real, Limits limits, boolean freshSystems) {
    private static final long STEPS_PER_DELIVERY = 16;

    /**
     * Returns the maximum number of steps. Most faults are not deliveries, so a strategy could otherwise choose faults
     * forever.
     */
    public long maxSteps() {
        return limits.deliveries() > Long.MAX_VALUE / STEPS_PER_DELIVERY
                ? Long.MAX_VALUE
                : limits.deliveries() * STEPS_PER_DELIVERY;
    }

    /** Returns the options for replaying a schedule with this header. */
    public static RunOptions of(Header header) {
        return on(header.network()).withTiming(header.timing()).withReal(header.real());
    }

    /** Returns the default options for a network. */
    public static RunOptions on(NetworkKind network) {
        return new RunOptions(network, Timing.ASYNCHRONOUS, Set.of(), Limits.DEFAULT, false);
    }

    public RunOptions withTiming(Timing other) {
        return new RunOptions(network, other, real, limits, freshSystems);
    }

    public RunOptions withReal(Set<Replacement> other) {
        return new RunOptions(network, timing, other, limits, freshSystems);
    }

    public RunOptions withLimits(Limits other) {
        return new RunOptions(network, timing, real, other, freshSystems);
    }

    public RunOptions withMaxDeliveries(long limit) {
        return withLimits(Limits.ofDeliveries(limit));
    }

    public RunOptions withFreshSystems(boolean fresh) {
        return new RunOptions(network, timing, real, limits, fresh);
    }
}
