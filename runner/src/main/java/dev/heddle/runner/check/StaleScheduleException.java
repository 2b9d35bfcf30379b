package dev.heddle.runner.check;

/** Thrown if a saved schedule shows no violation and can no longer be replayed exactly. */
public final class StaleScheduleException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StaleScheduleException(String message) {
        super(message);
    }
}
