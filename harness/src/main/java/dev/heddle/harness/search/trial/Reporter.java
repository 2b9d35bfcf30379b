package dev.heddle.harness.search.trial;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.Ledger;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The search, as the trials of one batch see it. The methods that take an outcome or a finding read the execution that
 * has just ended, and their strings describe its trial in one line.
 */
public interface Reporter {
    /** Returns false if the rest of the batch is not needed. */
    boolean wantsMore();

    void record(Ledger entries);

    void record(FailureHistory history);

    /** Adds the remarks and the requests of the last execution to the evidence. */
    void keepEvidence();

    /** Adds results of requests that the last execution's own records do not show. */
    void keepEvidence(RequestResults results);

    /** Saves the failure of the last execution, but does not report it yet. */
    HeldFailure hold(Outcome outcome, String trial);

    /** Reports all findings of the last execution, which has passed. */
    void reportFindings(String trial);

    void report(Finding finding, String trial);

    /** Returns true if the user has accepted a finding. */
    boolean accepts(Finding finding);

    /**
     * Runs a random execution, reports what it finds, and keeps its evidence. It counts towards the budget if the
     * batch's priority says so.
     *
     * @param execution runs the execution; it may be called again, to go past a violation
     * @param purpose empty if the execution's number says everything
     * @return the failure that has cut the execution short, if the search keeps going after that
     */
    Optional<FailureKind> runRandom(Supplier<Outcome> execution, String purpose);

    /** Runs an execution, and tells the user where its time goes if it is slow. */
    Outcome profile(Supplier<Outcome> execution);
}
