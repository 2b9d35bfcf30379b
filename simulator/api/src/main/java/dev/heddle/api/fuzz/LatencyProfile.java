package dev.heddle.api.fuzz;

/** The latencies of messages in simulated time. */
public enum LatencyProfile {
    /** From 50 microseconds to 2 ms. */
    DATACENTER,
    /** From 10 to 200 ms. */
    WAN,
    /** From 1 to 100 ms, and 2% of the messages are lost. */
    LOSSY
}
