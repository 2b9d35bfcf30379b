package dev.heddle.runner;

import dev.heddle.runner.process.ExitCode;

/**
 * The result of replaying a saved schedule from scratch.
 *
 * @param output the output of a replay that did not confirm the violation
 */
public record Verification(Status status, String output) {
    /** No replay was run, or the replay ended without a result. */
    public static final Verification NONE = new Verification(Status.NONE, "");
    /** The replay reproduced the recorded violation. */
    public static final Verification CONFIRMED = new Verification(Status.CONFIRMED, "");

    public enum Status {
        NONE,
        CONFIRMED,
        /** The replay diverged, or did not reproduce the recorded violation. */
        DIVERGED,
        /** The target showed uncontrolled behavior during the replay. */
        UNSUPPORTED
    }

    /** Returns true if the violation was confirmed, false if not, and null if that is unknown. */
    public Boolean confirmed() {
        return status == Status.NONE ? null : status == Status.CONFIRMED;
    }

    /** Returns the exit code for a violation with this verification. */
    public int exit() {
        return switch (status) {
            case NONE, CONFIRMED -> ExitCode.VIOLATION;
            case DIVERGED -> ExitCode.DIVERGED;
            case UNSUPPORTED -> ExitCode.UNSUPPORTED;
        };
    }

    /** Returns a one-line description of uncontrolled behavior in the replay, or null. */
    public String rejection() {
        return status == Status.UNSUPPORTED ? "in a fresh JVM: " + output.lines().findFirst().orElse("") : null;
    }

    public boolean failed() {
        return status == Status.DIVERGED || status == Status.UNSUPPORTED;
    }
}
