package dev.heddle.harness.search;

import dev.heddle.harness.search.watchdog.WallClock;
import java.util.function.LongSupplier;

/** A queue of executions of a scenario or test class. One process runs them in order until its budget is used up. */
public final class LocalQueue implements ExecutionQueue {
    private final Range range;
    private final long timeNanos;
    private final LongSupplier clock;
    private final long startNanos;
    private long next;
    /** The number of the first execution that is not needed. */
    private long bound;

    /** The execution numbers {@code first}, {@code first + step}, and so on, that are less than {@code end}. */
    public record Range(long first, long step, long end) {}

    /** Creates a queue of every {@code step}-th execution of a scenario. */
    public LocalQueue(SearchOptions options, long first, long step) {
        this(new Range(first, step, options.executions()), options.time().maxNanos(), WallClock::nanos);
    }

    /** @param timeNanos the time limit, which starts now */
    public LocalQueue(Range range, long timeNanos, LongSupplier clock) {
        assert range.step > 0 : "a queue would hand out the same execution forever";
        this.range = range;
        this.timeNanos = timeNanos;
        this.clock = clock;
        startNanos = clock.getAsLong();
        next = range.first;
        bound = range.end;
    }

    /** Returns true if the budget allows another execution. The first always runs, even after a slow start. */
    public synchronized boolean hasNext() {
        if (next >= bound) {
            return false;
        }
        return next == range.first || nanosLeft() >= 0;
    }

    @Override
    public synchronized long next() {
        if (!hasNext()) {
            return -1;
        }
        long number = next;
        next += range.step;
        return number;
    }

    @Override
    public synchronized void skipTo(long number) {
        if (number > next) {
            next += (number - next + range.step - 1) / range.step * range.step;
        }
    }

    /** Returns the number of executions that have been handed out. */
    public synchronized long taken() {
        return next / range.step;
    }

    /** Returns the real time remaining until the limit, which may be negative. */
    public long nanosLeft() {
        return timeNanos - (clock.getAsLong() - startNanos);
    }

    @Override
    public synchronized void found(FailingExecution failing, boolean last) {
        if (last) {
            bound = Math.min(bound, failing.execution());
        }
    }

    @Override
    public synchronized boolean needs(long number) {
        // The trials before a failed execution have its number.
        return number <= bound && nanosLeft() >= 0;
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public synchronized void stop() {
        bound = -1;
    }
}
