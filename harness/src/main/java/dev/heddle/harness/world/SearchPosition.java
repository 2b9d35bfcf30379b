package dev.heddle.harness.world;

/** The position of an execution in a search. */
public enum SearchPosition {
    /** The first execution, before which there is no evidence that the system can start. */
    FIRST,
    /** A later execution, or an execution outside a search. */
    OTHER
}
