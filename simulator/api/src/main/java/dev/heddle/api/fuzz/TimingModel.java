package dev.heddle.api.fuzz;

/** The model of how time passes in an execution. */
public enum TimingModel {
    /** Messages can take arbitrarily long, and timers can fire at any time. */
    ASYNCHRONOUS,
    /** Messages have network latencies, and timers fire when they are due. */
    SIMULATED
}
