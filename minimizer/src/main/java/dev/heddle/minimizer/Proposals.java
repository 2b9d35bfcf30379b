package dev.heddle.minimizer;

/** The candidates that a pass proposes. A candidate counts as rejected unless {@link #accepted} is called. */
public interface Proposals {
    /** Returns the next candidate, or null at the end. */
    Candidate next();

    /** Called if the last candidate led to a smaller execution, from which the next candidates are derived. */
    void accepted(Execution smaller);
}
