package dev.heddle.debugger;

/** Thrown if a repeated execution differs, which means that the target is not deterministic. */
public final class UnrepeatableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnrepeatableException(String message) {
        super(message);
    }
}
