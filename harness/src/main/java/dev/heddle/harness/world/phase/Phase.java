package dev.heddle.harness.world.phase;

/** A state of {@link Phases}. */
public enum Phase {
    /** The nodes start. The system is not yet ready for commands and faults, and no limit is being used up. */
    STARTUP,

    /** The strategy sends commands and injects faults, within the limits of one round. */
    FAULTS,

    /** Faults have stopped, and a fixed rule chooses every step until liveness can be checked. */
    RECOVERY,

    /**
     * A recovery phase in which the system has yet to become ready. A search never gets here, but the minimizer and the
     * debugger can remove the steps that the startup needs.
     */
    EARLY_RECOVERY,

    /** The round has passed its final checks. The system runs without faults until the strategy begins the next. */
    BETWEEN_ROUNDS
}
