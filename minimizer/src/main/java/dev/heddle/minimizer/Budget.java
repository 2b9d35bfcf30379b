package dev.heddle.minimizer;

import dev.heddle.minimizer.Minimized.Ending;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/** The time and step limits, the number of replays and the smallest execution so far, shared by all workers. */
final class Budget {
    /** The last quarter of the time is reserved for required work. */
    private static final int RESERVED_PART = 4;

    /**
     * A replay is charged only for steps between FREE_STEPS and MAX_STEPS, so short replays are free, and the budget
     * always covers a few long ones.
     */
    private static final long FREE_STEPS = 20_000;
    private static final long MAX_STEPS = 100_000;

    private final AtomicLong replays = new AtomicLong();
    private final LongSupplier clock;
    private final long endNanos;
    private final long lowNanos;
    private final AtomicReference<Execution> best = new AtomicReference<>();
    private final AtomicLong stepsLeft;
    private volatile boolean stopRequested;
    private volatile boolean timeUp;
    private volatile boolean timeLow;

    Budget(LongSupplier clock, long timeNanos, long steps) {
        stepsLeft = new AtomicLong(steps);
        this.clock = clock;
        long start = clock.getAsLong();
        boolean limited = timeNanos <= Long.MAX_VALUE / 2;
        endNanos = limited ? start + timeNanos : Long.MAX_VALUE;
        lowNanos = limited ? endNanos - timeNanos / RESERVED_PART : Long.MAX_VALUE;
    }

    /** Returns the number of steps charged when a variant of an execution is replayed. */
    static long cost(Execution execution) {
        return Math.max(0, Math.min(execution.length(), MAX_STEPS) - FREE_STEPS);
    }

    /**
     * Charges a replay to the budget. Only required searches are charged: they run one after the other, so the sum is
     * deterministic.
     */
    void pay(Execution varied) {
        stepsLeft.addAndGet(-cost(varied));
    }

    boolean stepsUsedUp() {
        return stepsLeft.get() <= 0;
    }

    void countReplay() {
        replays.incrementAndGet();
    }

    /** Records an execution; the smallest one is the result if minimization ends early. */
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

    Ending ending() {
        if (stopRequested) {
            return Ending.STOPPED;
        }
        return timeUp || timeLow ? Ending.TIME : stepsUsedUp() ? Ending.STEPS : Ending.DONE;
    }

    /** Returns true if time has run out or minimization was stopped. */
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
