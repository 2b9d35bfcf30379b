package dev.heddle.harness.disk;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * An injected disk error.
 *
 * <p>A node that stops because of it, or rethrows it, violates nothing.
 */
public final class DiskException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    /** The words by which an injected error is recognized. The JDK passes on nothing but the text of some errors. */
    public static final String INJECTED = "(injected by Heddle)";

    DiskException(String message) {
        super(message, new Cause(message));
    }

    /** The cause of a disk error, which callers of an {@link UncheckedIOException} often throw in its place. */
    public static final class Cause extends IOException {
        private static final long serialVersionUID = 1;

        private Cause(String message) {
            super(message);
        }
    }
}
