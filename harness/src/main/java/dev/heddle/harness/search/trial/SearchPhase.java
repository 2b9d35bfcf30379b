package dev.heddle.harness.search.trial;

/** The kinds of work that the progress line names, earliest first. */
public enum SearchPhase {
    STARTING,
    WITHOUT_FAULTS,
    /** The overlaps, faults and restarts of the listed requests. */
    COMPARING,
    /** One fault at each call that a request causes. */
    REQUIRED_FAULTS,
    /** The faults under load that a pass needs. */
    UNDER_LOAD,
    /** Random executions, and the optional trials. */
    EXPLORING,
    FINISHING
}
