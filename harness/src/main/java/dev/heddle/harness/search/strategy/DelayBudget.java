package dev.heddle.harness.search.strategy;

import dev.heddle.harness.world.delivery.SimulatedTime;

/** A leaky bucket for the time during which steps are delayed. Overlapping delays count once. */
final class DelayBudget {
    private double spentNanos;
    private long untilNanos;

    /** Leaves room for a whole stall, and for reordering steps after it. */
    boolean allowsStall(long nowNanos) {
        return spentAt(nowNanos) < Profile.DELAY_BUDGET_NANOS - 2 * SimulatedTime.STALL_NANOS;
    }

    boolean allowsReordering(long nowNanos) {
        return spentAt(nowNanos) < Profile.DELAY_BUDGET_NANOS;
    }

    void spend(long fromNanos, long toNanos) {
        spentNanos = spentAt(fromNanos) + Math.max(0, toNanos - Math.max(fromNanos, untilNanos));
        untilNanos = Math.max(untilNanos, toNanos);
    }

    private double spentAt(long nanos) {
        return Math.max(0, spentNanos - Math.max(0, nanos - untilNanos) * Profile.DELAY_REFILL);
    }
}
