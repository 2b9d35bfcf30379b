package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import java.util.List;
import java.util.stream.Stream;

/**
 * The obligation that two listed requests have overlapped, or that the system has restarted after a write, and that
 * the outcome was compared with serial runs.
 *
 * @param claim the pair or the restart, or else the serial runs from which those follow
 * @param needsWrites true if the search checks nothing unless some listed request changes something
 */
record Compared(Claim claim, boolean needsWrites) implements Obligation {
    /** The serial runs themselves, whether or not any request writes. */
    static final Compared SERIAL_RUNS = new Compared(new Claim.SerialRuns(), false);

    @Override
    public ObligationType type() {
        return ObligationType.COMPARED;
    }

    @Override
    public String subject() {
        return claim.subject();
    }

    /** Returns the awaited batches, as several of them may overlap the same pair in different states. */
    @Override
    public List<LedgerEntry> trials(Observed observed) {
        return claim instanceof Claim.SerialRuns ? List.of() : observed.awaitedBatches();
    }

    @Override
    public Assessment assess(Observed observed) {
        LedgerEntry entry = observed.ledger().entry(claim);
        // If the serial runs are no specification, Repeatable says so.
        if (entry.obstacle().isPresent()) {
            return Assessment.met(this);
        }
        if (entry.status().isDecided()) {
            if (needsWrites && required(observed.ledger()).findAny().isEmpty()) {
                return Assessment.refuted(
                        this, Observed.NOTHING + "no listed request changes anything; add the requests that write");
            }
            return Assessment.met(this);
        }
        if (claim instanceof Claim.SerialRuns) {
            return Assessment.missing(
                    this, "the time ran out during the serial runs of the requests; increase the time limit");
        }
        if (observed.awaitedBatches().stream().allMatch(LedgerEntry::hasRun)) {
            return Assessment.refuted(this, "no trial of '" + subject() + "' ran to its end; run 'heddle audit' to look"
                    + " for state that outlives an execution");
        }
        return Assessment.missing(this,
                "the time ran out before '" + subject() + "' was compared with serial runs; increase the time limit");
    }

    /** Returns the pairs and the restarts that a pass needs. */
    static Stream<Claim> required(Ledger ledger) {
        return Stream.concat(ledger.required(Claim.Overlapped.class), ledger.required(Claim.Restarted.class));
    }

    static Stream<Compared> allOf(Observed observed, ScenarioFacts scenario) {
        boolean checksIsolation =
                scenario.selected().stream().anyMatch(check -> check.id().equals(SelfCheck.ISOLATION.id()));
        boolean checksNothingElse = checksIsolation && scenario.properties().isEmpty();
        return Stream.concat(Stream.of(new Compared(new Claim.SerialRuns(), checksNothingElse)),
                required(observed.ledger()).map(claim -> new Compared(claim, false)));
    }
}
