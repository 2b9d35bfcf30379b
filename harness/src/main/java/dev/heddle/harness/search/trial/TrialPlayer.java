package dev.heddle.harness.search.trial;

import java.util.List;

/** The code that turns the trials of one batch into executions. The {@link BatchRunner} decides what it plays. */
public interface TrialPlayer<T> {
    /**
     * Runs a trial from a fresh start, followed by as many from the queue as fit into that execution.
     *
     * @return the attempts that were not {@linkplain TrialQueue#complete completed}, because the execution has failed
     *     or reached a limit before all their properties were checked
     */
    Suspects<T> play(T first, TrialQueue<T> queue);

    /** Returns the conditions under which a trial can share a start. They may change with each execution. */
    default Sharing sharingOf(T trial) {
        return Sharing.NEVER;
    }

    /** Called if all trials have run, with the {@linkplain Attempt.Results#discoveries discoveries} among them. */
    default void batchEnded(List<T> discoveries) {}
}
