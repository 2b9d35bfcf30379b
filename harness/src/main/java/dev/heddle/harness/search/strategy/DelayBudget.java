package dev.heddle.harness.search.strategy;

import dev.heddle.harness.world.delivery.SimulatedTime;

/** A leaky bucket for the time during which steps are delayed. Overlapping delays count once. */
final class DelayBudget {
    private final long capacityNanos;
    private double spentNanos;
    private long untilNanos;

    /** Creates the budget of a single JVM. */
    DelayBudget() {
        this(Profile.DELAY_BUDGET_NANOS);
    }

    DelayBudget(long capacityNanos) {
        this.capacityNanos = capacityNanos;
    }

    /** Returns true if there is room for a delay of the given length. */
    boolean allows(long nowNanos, long nanos) {
        return spentAt(nowNanos) < capacityNanos - nanos;
    }

    /** Leaves room for a whole stall, and for reordering steps after it. */
    boolean allowsStall(long nowNanos) {
        return allows(nowNanos, 2 * SimulatedTime.STALL_NANOS);
    }

    boolean allowsReordering(long nowNanos) {
        return allows(nowNanos, 0);
    }

    void spend(long fromNanos, long toNanos) {
        spentNanos = spentAt(fromNanos) + Math.max(0, toNanos - Math.max(fromNanos, untilNanos));
        untilNanos = Math.max(untilNanos, toNanos);
    }

    private double spentAt(long nanos) {
        return Math.max(0, spentNanos - Math.max(0, nanos - untilNanos) * Profile.DELAY_REFILL);
    }
}
