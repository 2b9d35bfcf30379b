package dev.heddle.harness.disk;

/**
 * An injected disk error.
 *
 * <p>A node that stops because of it, or rethrows it, violates nothing. It has no stack trace.
 */
public final class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DiskException(String message) {
        super(message, null, true, false);
    }
}
