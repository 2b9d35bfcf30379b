package dev.heddle.api.fuzz;

/** The way in which time passes in an execution. */
public enum TimingModel {
    /** Messages take any time, and timers fire at any time. */
    ASYNCHRONOUS,
    /** Messages have network latencies, and timers fire when they are due. */
    SIMULATED
}
