package dev.heddle.requests;

/** A file with requests that is too large or too deeply nested to be read. The message is meant for the user. */
public final class OversizedSourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OversizedSourceException(String message, Throwable cause) {
        super(message, cause);
    }
}
