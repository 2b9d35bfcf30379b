package dev.heddle.harness.invariant;

/** The cause of a {@link Failure} of a process that exits with a status other than 0, although no fault has happened. */
public final class FailedExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FailedExit(int status) {
        super("called System.exit(" + status + ")");
    }
}
