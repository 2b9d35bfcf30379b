package dev.heddle.raft.storage;

/**
 * Thrown if a storage operation fails. The server stops, because it must not act on state that is not durable, and a
 * failed write may have been partially completed.
 */
public class StorageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public StorageException(String message) {
        super(message);
    }

    /** Wraps a device failure, without recording a stack trace. */
    public StorageException(String message, Throwable cause) {
        super(message, cause, true, false);
    }
}
