package dev.heddle.harness.search.serial;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The plan that the workers in a process share, to avoid repeating the survey. Thread-safe. */
public final class SharedListPlan {
    /** True once the survey has ended, even if it has given no plan. */
    volatile boolean surveyed;

    volatile Optional<ListPlan> plan = Optional.empty();

    final AtomicInteger batchesDone = new AtomicInteger();

    private final boolean hasList;

    /** @param hasList false if the search has no listed requests, and so needs no plan */
    public SharedListPlan(boolean hasList) {
        this.hasList = hasList;
    }

    public boolean hasList() {
        return hasList;
    }

    /** Returns the number of first batches that a default search waits for; 0 before the survey. */
    public int awaitedBatches() {
        return plan.map(known -> known.awaitedBatches).orElse(0);
    }

    /** Returns the number of those batches that have run. */
    public int awaitedBatchesDone() {
        return batchesDone.get();
    }
}
