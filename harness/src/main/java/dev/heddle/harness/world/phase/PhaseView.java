package dev.heddle.harness.world.phase;

/** The read-only view of {@link Phases}: the current phase, and the progress of the current round. */
public interface PhaseView {
    Phase current();

    /** Returns true once the startup is over. */
    boolean isReady();

    /** Returns true until the recovery phase of the current round begins. */
    boolean isBeforeRecovery();

    boolean isRecovering();

    boolean isBetweenRounds();

    boolean continuesAfterRecovery();

    /** Returns true if the last step began a round other than the first. */
    boolean lastStepBeganNextRound();

    /** Returns the number of steps in the current round, or 0 until the system is ready. */
    long stepsInRound();

    /** Returns the number of deliveries in the current round, or 0 until the system is ready. */
    long deliveriesInRound();

    /** Returns the simulated time since the current round began, or 0 until the system is ready. */
    long roundElapsedNanos();

    /** Returns the simulated time at which this round's recovery phase began, or 0 before it begins. */
    long recoveryBeginNanos();

    /** Returns the simulated time by which the current recovery phase is over. */
    long recoveryDeadlineNanos();
}
