package dev.heddle.harness.world.error;

/**
 * A process that has not come up in an execution.
 *
 * @param reason the symptom and its remedy, as a clause
 * @param log everything that the process has printed, and the problems that it has logged
 */
public record StartFailure(String process, Effect effect, String reason, String log) {
    /** The effects of a failed start on a search, the most severe first. */
    public enum Effect {
        /** The execution has ended with an error, or as unsupported. */
        ENDS_EXECUTION,
        /** No fault explains the failure, and the process has come up in an earlier execution. */
        ENDS_SEARCH,
        /** The failure only counts against the executions in which the process comes up. */
        COUNTS
    }

    /** Returns the error with which a search ends. */
    public HookError asError() {
        return HookError.wrong(process, "came up in an earlier execution, but not in a later one, before any fault: "
                + reason + "; if it starts only once, run 'heddle audit' to find state that outlives an execution");
    }
}
