package dev.heddle.harness.world;

/** The progress of a system in dealing with faults, as far as its cluster library shows it. */
public enum Stability {
    /** The nodes form no cluster that Heddle can read. */
    UNKNOWN,
    /** The members disagree, or their work is on the move. */
    CHANGING,
    /** All running nodes are members, and their work stays in place. */
    STABLE
}
