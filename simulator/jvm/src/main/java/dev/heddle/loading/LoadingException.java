package dev.heddle.loading;

/** Thrown if a classpath or class cannot be used or woven. The message names the problem, the location and the fix. */
public final class LoadingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public LoadingException(String message) {
        super(message);
    }

    public LoadingException(String message, Throwable cause) {
        super(message, cause);
    }
}
