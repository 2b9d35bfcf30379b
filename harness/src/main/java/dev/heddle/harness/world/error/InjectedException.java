package dev.heddle.harness.world.error;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.world.disk.DiskException;

/** An exception that Heddle injects into a handler or a service call. It is not a failure of the target. */
public final class InjectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InjectedException() {
        this("injected by Heddle before the handler ran");
    }

    private InjectedException(String message) {
        super(message);
    }

    /** Returns the exception for a request to a service, or a reply, that is lost. */
    public static InjectedException ofLostCall() {
        return new InjectedException("injected by Heddle as a lost service call");
    }

    /** Returns true if the cause chain contains an {@code InjectedException} or a {@link DiskException}. */
    public static boolean causes(Throwable thrown) {
        return CauseChain.anyMatch(
                thrown, cause -> cause instanceof InjectedException || cause instanceof DiskException.Cause
                        || CauseChain.says(cause, DiskException.INJECTED));
    }
}
