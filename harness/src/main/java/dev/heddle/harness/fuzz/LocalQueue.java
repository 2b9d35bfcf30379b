package dev.heddle.harness.fuzz;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The executions of one process, in order: all, or every n-th. */
public final class LocalQueue implements ExecutionQueue {
    private final long step;
    private final long timeNanos;
    private final LongSupplier clock;
    private final long startNanos;
    private final AtomicLong next;
    /** The number of the first execution that is not needed. */
    private final AtomicLong bound;
    private volatile boolean stopped;

    /**
     * Creates a queue of every {@code step}-th execution. The campaign's time limit starts now.
     *
     * @param first the number of the first execution, from 0
     */
    public LocalQueue(CampaignOptions options, long first, long step) {
        this(options, first, step, WallClock::nanos);
    }

    LocalQueue(CampaignOptions options, long first, long step, LongSupplier clock) {
        this.step = step;
        this.clock = clock;
        timeNanos = options.timeNanos();
        startNanos = clock.getAsLong();
        next = new AtomicLong(first);
        bound = new AtomicLong(options.executions());
    }

    @Override
    public long next() {
        long number = next.getAndAdd(step);
        // The first execution always runs, so that a slow start does not use up a short time limit.
        boolean inTime = number < step || clock.getAsLong() - startNanos <= timeNanos;
        return !stopped && inTime && number < bound.get() ? number : -1;
    }

    @Override
    public void found(Find find, boolean last) {
        if (last) {
            bound.accumulateAndGet(find.execution(), Math::min);
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
