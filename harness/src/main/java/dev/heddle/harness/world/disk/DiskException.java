package dev.heddle.harness.world.disk;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * An injected disk error.
 *
 * <p>A node that stops because of it, or rethrows it, does not violate any invariant.
 */
public final class DiskException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    /** The marker that identifies an injected error. For some errors, the JDK propagates only the message. */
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
