package dev.heddle.debugger;

/** Thrown if a command cannot be carried out. The message says why, and what to do instead, in one line. */
public final class DebuggerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DebuggerException(String message) {
        super(message);
    }
}
