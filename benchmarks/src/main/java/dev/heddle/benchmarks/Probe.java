package dev.heddle.benchmarks;

/** A workload whose throughput is measured. */
interface Probe extends AutoCloseable {
    /** Runs for about {@code nanos} nanoseconds and returns the units of work completed. */
    long work(long nanos);

    @Override
    void close();
}
