package dev.heddle.runner;

import dev.heddle.runner.verdict.Status;
import org.jspecify.annotations.Nullable;

/**
 * The result of replaying a saved schedule from scratch.
 *
 * @param status {@code FAILED} if the recorded violation occurred, {@code DIVERGED} if it did not, {@code UNSUPPORTED}
 *     if the target showed uncontrolled behavior, and {@code SKIPPED} if there is no result
 * @param output the output of a replay that did not confirm the violation
 */
public record Verification(Status status, String output) {
    /** No replay was run, or the replay ended without a result. */
    public static final Verification NONE = new Verification(Status.SKIPPED, "");
    /** The replay reproduced the recorded violation. */
    public static final Verification CONFIRMED = new Verification(Status.FAILED, "");

    public boolean isConfirmed() {
        return status == Status.FAILED;
    }

    /** Returns true if the violation was confirmed, false if not, and null if that is unknown. */
    public @Nullable Boolean confirmed() {
        return status == Status.SKIPPED ? null : isConfirmed();
    }

    /** Returns the status of the failure that was replayed. The failure stands unless the replay contradicts it. */
    public Status ofFailure() {
        return contradictsFailure() ? status : Status.FAILED;
    }

    /** Returns a one-line description of uncontrolled behavior in the replay, or null. */
    public @Nullable String rejection() {
        return status == Status.UNSUPPORTED ? "in a fresh JVM: " + output.lines().findFirst().orElse("") : null;
    }

    public boolean contradictsFailure() {
        return status == Status.DIVERGED || status == Status.UNSUPPORTED;
    }
}
