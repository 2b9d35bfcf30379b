package dev.heddle.benchmarks;

import dev.heddle.harness.search.watchdog.WallClock;
import java.util.function.LongSupplier;

/** A workload whose throughput is measured. Its actor systems end with the process. */
interface RateProbe {
    /** Runs for about {@code nanos} nanoseconds and returns the units of work completed. */
    long work(long nanos);

    /** Repeats a step for about {@code nanos} nanoseconds and returns the sum of its units of work. */
    static long repeat(long nanos, LongSupplier step) {
        long end = WallClock.nanos() + nanos;
        long done = 0;
        while (WallClock.nanos() < end) {
            done += step.getAsLong();
        }
        return done;
    }
}
