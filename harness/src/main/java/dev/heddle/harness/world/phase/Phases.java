package dev.heddle.harness.world.phase;

import java.util.function.LongSupplier;

/**
 * The current phase of an execution, and the progress of its current round.
 *
 * <pre>
 *                               ┌───────────────── beginNextRound ─────────────────┐
 *                               ▼                                                  │
 * STARTUP ── becomeReady ──▶ FAULTS ── beginRecovery ──▶ RECOVERY ── passRound ──▶ BETWEEN_ROUNDS
 *    │                                                      ▲
 *    └── beginRecovery ──▶ EARLY_RECOVERY ── becomeReady ───┘
 * </pre>
 *
 * <p>The events of a schedule begin a recovery phase or a round; the other transitions follow from the state of the
 * system. An execution can end in any phase. A transition that is not shown throws an {@link IllegalStateException}.
 */
public final class Phases implements PhaseView {
    private final LongSupplier nowNanos;
    private final LongSupplier deliveries;
    private Phase current = Phase.STARTUP;

    private long roundBeginNanos;
    private long deliveriesBeforeRound;
    private long stepsInRound;
    private long recoveryBeginNanos;
    private long recoveryDeadlineNanos;
    private boolean continuesAfterRecovery;
    private boolean lastStepBeganNextRound;

    /**
     * @param nowNanos returns the simulated time
     * @param deliveries returns the number of deliveries in the execution so far
     */
    public Phases(LongSupplier nowNanos, LongSupplier deliveries) {
        this.nowNanos = nowNanos;
        this.deliveries = deliveries;
    }

    /** Begins a new execution. */
    public void reset() {
        current = Phase.STARTUP;
        lastStepBeganNextRound = false;
        continuesAfterRecovery = false;
    }

    /** Ends the startup. The first round is measured from this point. */
    public void becomeReady() {
        current = switch (current) {
            case STARTUP -> Phase.FAULTS;
            case EARLY_RECOVERY -> Phase.RECOVERY;
            default -> throw illegal("become ready");
        };
        measureRoundFromNow();
    }

    /** Begins a recovery phase that lasts at most the given time. */
    public void beginRecovery(long lengthNanos) {
        current = switch (current) {
            case FAULTS -> Phase.RECOVERY;
            case STARTUP -> Phase.EARLY_RECOVERY;
            default -> throw illegal("begin a recovery phase");
        };
        recoveryBeginNanos = nowNanos.getAsLong();
        recoveryDeadlineNanos = recoveryBeginNanos + lengthNanos;
    }

    /** Ends the recovery phase of a round that has passed its final checks. */
    public void passRound() {
        if (current != Phase.RECOVERY) {
            throw illegal("pass a round");
        }
        current = Phase.BETWEEN_ROUNDS;
    }

    /** Begins another round, which is measured from this point. */
    public void beginNextRound() {
        if (current != Phase.BETWEEN_ROUNDS) {
            throw illegal("begin the next round");
        }
        current = Phase.FAULTS;
        lastStepBeganNextRound = true;
        continuesAfterRecovery = false;
        measureRoundFromNow();
    }

    private void measureRoundFromNow() {
        roundBeginNanos = nowNanos.getAsLong();
        deliveriesBeforeRound = deliveries.getAsLong();
        stepsInRound = 0;
    }

    private IllegalStateException illegal(String transition) {
        return new IllegalStateException("cannot " + transition + " in the phase " + current);
    }

    @Override
    public Phase current() {
        return current;
    }

    @Override
    public boolean isReady() {
        return current != Phase.STARTUP && current != Phase.EARLY_RECOVERY;
    }

    @Override
    public boolean isBeforeRecovery() {
        return current == Phase.STARTUP || current == Phase.FAULTS;
    }

    @Override
    public boolean isRecovering() {
        return current == Phase.RECOVERY || current == Phase.EARLY_RECOVERY;
    }

    @Override
    public boolean isBetweenRounds() {
        return current == Phase.BETWEEN_ROUNDS;
    }

    /** Requests that control return to the strategy if this round passes. By default, the execution ends then. */
    public void continueAfterRecovery() {
        continuesAfterRecovery = true;
    }

    @Override
    public boolean continuesAfterRecovery() {
        return continuesAfterRecovery;
    }

    /** Counts a step that is about to run. */
    public void countStep() {
        stepsInRound++;
        lastStepBeganNextRound = false;
    }

    @Override
    public boolean lastStepBeganNextRound() {
        return lastStepBeganNextRound;
    }

    @Override
    public long stepsInRound() {
        return isReady() ? stepsInRound : 0;
    }

    @Override
    public long deliveriesInRound() {
        return isReady() ? deliveries.getAsLong() - deliveriesBeforeRound : 0;
    }

    @Override
    public long roundElapsedNanos() {
        return isReady() ? nowNanos.getAsLong() - roundBeginNanos : 0;
    }

    @Override
    public long recoveryBeginNanos() {
        return isBeforeRecovery() ? 0 : recoveryBeginNanos;
    }

    @Override
    public long recoveryDeadlineNanos() {
        assert isRecovering() : "there is no deadline in the phase " + current;
        return recoveryDeadlineNanos;
    }
}
