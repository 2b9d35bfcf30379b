package dev.heddle.harness.world.disk;

/**
 * An error that aborts a handler if its node crashes or the handler loops forever.
 *
 * <p>It is a {@link VirtualMachineError} because Scala's {@code NonFatal} does not match those in any version, so
 * supervision never sees it.
 */
public final class ProcessEnded extends VirtualMachineError {
    private static final long serialVersionUID = 1;

    public ProcessEnded() {
        super("the node crashed at this point in its handler");
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
