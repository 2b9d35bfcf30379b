package dev.heddle.harness.invariant;

/** The exit of a test, or the exit of a process with an error status. */
public final class FailedExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String call;

    /** @param orderly false if the shutdown hooks do not run */
    public FailedExit(int status, boolean orderly) {
        this((orderly ? "System.exit(" : "Runtime.halt(") + status + ")");
    }

    private FailedExit(String call) {
        super("called " + call);
        this.call = call;
    }

    /** Returns the call, such as {@code System.exit(1)}. */
    public String call() {
        return call;
    }
}
