package dev.heddle.harness.invariant;

/** The failure of a test that exits, or of a process that exits with an error although no fault has happened. */
public final class FailedExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param orderly false if the shutdown hooks do not run */
    public FailedExit(int status, boolean orderly) {
        super("called " + (orderly ? "System.exit(" : "Runtime.halt(") + status + ")");
    }
}
