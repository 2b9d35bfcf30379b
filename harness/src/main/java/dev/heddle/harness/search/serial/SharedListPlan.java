package dev.heddle.harness.search.serial;

import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The plan that the workers in a process share, to avoid repeating the survey. Thread-safe. */
public final class SharedListPlan {
    /** True once the survey has ended, even if it has given no plan. */
    volatile boolean surveyed;

    volatile Optional<ListPlan> plan = Optional.empty();

    final AtomicInteger batchesDone = new AtomicInteger();

    /** The alarms that a fresh start has confirmed, by their kinds. */
    private final Map<String, CellStatus> confirmed = new ConcurrentHashMap<>();
    private final boolean hasList;
    private final boolean dependsOnTime;

    /**
     * @param hasList false if the search has no listed requests, and so needs no plan
     * @param dependsOnTime true if time limits the search, so that a batch may use what others have found so far
     */
    public SharedListPlan(boolean hasList, boolean dependsOnTime) {
        this.hasList = hasList;
        this.dependsOnTime = dependsOnTime;
    }

    void confirm(String kind, CellStatus status) {
        if (dependsOnTime) {
            confirmed.putIfAbsent(kind, status);
        }
    }

    /** Returns the result of an alarm of the same kind in any batch, if there is one that may be used. */
    Optional<CellStatus> resultOf(String kind) {
        return Optional.ofNullable(confirmed.get(kind));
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
