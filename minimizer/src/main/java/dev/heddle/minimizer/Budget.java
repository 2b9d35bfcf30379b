package dev.heddle.minimizer;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/** The time limit, the number of replays and the smallest execution so far, shared by all workers. */
final class Budget {
    /** The last quarter of the time is reserved for required work. */
    private static final int RESERVED_PART = 4;

    private final AtomicLong replays = new AtomicLong();
    private final LongSupplier clock;
    private final long endNanos;
    private final long lowNanos;
    private final AtomicReference<Execution> best = new AtomicReference<>();
    private volatile boolean stopRequested;
    private volatile boolean timeUp;
    private volatile boolean timeLow;

    Budget(LongSupplier clock, long timeNanos) {
        this.clock = clock;
        long start = clock.getAsLong();
        boolean limited = timeNanos <= Long.MAX_VALUE / 2;
        endNanos = limited ? start + timeNanos : Long.MAX_VALUE;
        lowNanos = limited ? endNanos - timeNanos / RESERVED_PART : Long.MAX_VALUE;
    }

    void countReplay() {
        replays.incrementAndGet();
    }

    /** Records an execution; the smallest one is the result if minimizing ends early. */
    void reached(Execution execution) {
        best.accumulateAndGet(execution, (a, b) -> a == null || Size.ORDER.compare(b, a) < 0 ? b : a);
    }

    Execution best() {
        return best.get();
    }

    long replays() {
        return replays.get();
    }

    long nanos() {
        return clock.getAsLong();
    }

    void stop() {
        stopRequested = true;
    }

    boolean stopRequested() {
        return stopRequested;
    }

    /** Returns true if any work was cut short because of the time limit. */
    boolean timeLimitReached() {
        return timeUp || timeLow;
    }

    /** Returns true if the time is used up or minimizing was stopped. */
    boolean isOver() {
        timeUp = timeUp || isPast(endNanos);
        return timeUp || stopRequested;
    }

    /** Returns true if the rest of the time is reserved for required work. */
    boolean isLow() {
        timeLow = timeLow || isPast(lowNanos);
        return timeLow || isOver();
    }

    private boolean isPast(long nanos) {
        return nanos != Long.MAX_VALUE && clock.getAsLong() - nanos > 0;
    }
}
