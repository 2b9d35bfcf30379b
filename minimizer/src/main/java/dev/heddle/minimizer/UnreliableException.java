package dev.heddle.minimizer;

import java.util.Objects;

/** Thrown if a schedule does not reproduce its violation every time. */
public final class UnreliableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean absent;

    /** Creates the exception for a violation that occurs only sometimes. */
    public UnreliableException(String message) {
        this(message + ": the target is not deterministic under Heddle (run 'audit' to find out why)", false);
    }

    private UnreliableException(String message, boolean absent) {
        super(message);
        this.absent = absent;
    }

    /** Returns the exception for a schedule whose replays do not reproduce the expected violation. */
    static UnreliableException absent(String message) {
        return new UnreliableException(message, true);
    }

    /** Returns true if the violation never occurs, false if it occurs sometimes. */
    public boolean absent() {
        return absent;
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
