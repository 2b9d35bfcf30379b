package dev.heddle.harness.world;

/** The degree to which the faults of an execution explain a symptom. */
public enum Excuse {
    /** No fault explains the symptom, so it is a failure. */
    NONE,
    /** A fault has affected the node, but its aftermath is over. The symptom is a question. */
    EXPIRED,
    /** A fault that causes such symptoms is in effect, or has just ended. The symptom is not reported. */
    VALID
}
