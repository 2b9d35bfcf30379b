package dev.heddle.runner;

import dev.heddle.runner.process.ExitCode;

/** The status of a find, in order of precedence for the run's exit code. */
public enum FindStatus {
    /** The scenario's own code failed. */
    BROKEN_SCENARIO(ExitCode.USAGE),
    /** The target did something that cannot be controlled. */
    REJECTED(ExitCode.REJECTED),
    /** A replay diverged. */
    DIVERGED(ExitCode.DIVERGED),
    /** The recorded violation did not occur. */
    NOT_REPRODUCED(ExitCode.NOT_REPRODUCED),
    /** An invariant was violated. */
    VIOLATION(ExitCode.VIOLATION);

    private final int exit;

    FindStatus(int exit) {
        this.exit = exit;
    }

    public int exit() {
        return exit;
    }
}
