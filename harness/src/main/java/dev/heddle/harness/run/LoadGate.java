package dev.heddle.harness.run;

/** The rule that decides how long a recovery phase stays under load. The deadlines of its goals start afterwards. */
public interface LoadGate {
    /** The states of a system under load. */
    enum Recovery {
        OPEN,
        /** The load is no longer needed. */
        DECIDED,
        /** The system may have a backlog that it would take very long to work off, so the execution ends. */
        HOPELESS
    }

    /** Reads the step that has just ended. */
    void stepEnded();

    /** Starts the time in which the system must recover. */
    void faultsAreOver();

    /** Returns the state so far, given that nothing happens before the next step. */
    Recovery recovery();

    /** Returns the time until which the load must last, so that a replay comes to the same result. */
    long neededUntilNanos();
}
