package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A trial with a script of listed requests. */
sealed interface ListTrial {
    /** A serial script, from whose transcript further trials follow. It runs only once in a batch. */
    record Probe(Script script, Function<Transcript, List<ListTrial>> followUps) implements ListTrial {}

    /**
     * A script whose outcome is compared with those of its serial orders.
     *
     * @param claim the claim that it tests, if the ledger has one for it
     * @param substitutes the trials of which the next one runs if this one has no result
     */
    record ComparedScript(Script script, Optional<Claim> claim, List<ComparedScript> substitutes) implements ListTrial {
        static ComparedScript of(Script script) {
            return new ComparedScript(script, Optional.empty(), List.of());
        }

        static ComparedScript of(Script script, Claim claim) {
            return new ComparedScript(script, Optional.of(claim), List.of());
        }

        boolean hasFault() {
            return script.perturbation() instanceof Perturbation.FailedCall;
        }

        /** Returns an attempt at this trial, with its entry and its substitute. */
        Attempt<ListTrial> attempt(TrialStatus status) {
            String details = script.perturbation() instanceof Perturbation.FailedCall failed
                    ? failed.move() + " at " + failed.call().line() : "";
            Ledger entry = claim.map(tested -> Ledger.of(tested, LedgerEntry.of(status, details))).orElse(Ledger.EMPTY);
            Attempt<ListTrial> attempt = Attempt.<ListTrial>of(this, status).recording(entry);
            if (status.isDecided() || substitutes.isEmpty()) {
                return attempt;
            }
            ComparedScript next = substitutes.get(0);
            return attempt.followedBy(
                    List.of(new ComparedScript(next.script, next.claim, substitutes.subList(1, substitutes.size()))));
        }
    }

    /** The repetition of a comparison from a fresh start, just as a replay would judge it. */
    record Confirmation(ComparedScript trial, Optional<Suspicion> suspicion) implements ListTrial {}

    /**
     * A failure that a comparison seems to show, although the reset between trials may have caused it.
     *
     * @param shortest the smallest script that seems to show it
     * @param isAboutOutcome false if the outcome was as expected, so that only errors and exceptions are left to judge
     */
    record Suspicion(Finding finding, Script shortest, boolean isAboutOutcome) {

        Suspicion with(Script shorter) {
            return new Suspicion(finding, shorter, isAboutOutcome);
        }
    }

    /**
     * The repetition of a script that may have broken the execution in which it ran with others.
     *
     * @param withheld the entries that count once it has run
     */
    record Recheck(Script script, Ledger withheld) implements ListTrial {}

    /**
     * The search for a script that has a finding by itself, which has arisen in an execution with others.
     *
     * @param suspects the scripts that have run before it arose, the last one first
     */
    record Tracing(Finding finding, List<Script> suspects) implements ListTrial {}
}
