package dev.heddle.harness.world.error;

/** Thrown if a string is not a valid command for the target. The message is shown to the user. */
public final class UnknownCommandException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public UnknownCommandException(IllegalArgumentException refusal) {
        super(refusal.getMessage(), refusal);
    }
}
