package dev.heddle.harness.failure;

import dev.heddle.harness.disk.DiskException;
import dev.heddle.harness.invariant.CauseChain;

/** An exception that Heddle injects into a handler. It is not a failure of the target. */
public final class InjectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InjectedException() {
        super("injected by Heddle before the handler ran");
    }

    /** Returns true if the cause chain contains an {@code InjectedException} or a {@link DiskException}. */
    public static boolean causes(Throwable thrown) {
        return CauseChain.anyMatch(
                thrown, cause -> cause instanceof InjectedException || cause instanceof DiskException.Cause
                        || CauseChain.says(cause, DiskException.INJECTED));
    }
}
