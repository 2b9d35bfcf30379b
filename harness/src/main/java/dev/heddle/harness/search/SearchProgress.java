package dev.heddle.harness.search;

import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.SearchPhase;
import java.util.List;

/**
 * The state of a running search, for display. It depends on real time, so it must not become part of a result.
 *
 * @param phase the earliest kind of work that is under way
 * @param done the number of the phase's trials that have run; comparisons are counted in batches
 */
public record SearchProgress(SearchPhase phase, long done, long planned) {
    /** Returns the progress of a phase. One whose required trials have all run counts as exploring. */
    static SearchProgress of(SearchPhase phase, Ledger ledger) {
        return switch (phase) {
            case COMPARING -> ofRequired(phase, Claim.ComparisonBatch.class, ledger);
            case REQUIRED_FAULTS -> ofRequired(phase, Claim.CallFails.class, ledger);
            case UNDER_LOAD -> ofRequired(phase, Claim.UnderLoad.class, ledger);
            case STARTING, WITHOUT_FAULTS, EXPLORING, FINISHING -> counting(phase, ledger.matrix().cells().stream()
                    .filter(cell -> cell.status() != TrialStatus.EXCLUDED).map(Matrix.Cell::entry).toList());
        };
    }

    private static SearchProgress ofRequired(SearchPhase phase, Class<? extends Claim> type, Ledger ledger) {
        SearchProgress required = counting(phase, ledger.required(type).map(ledger::entry).toList());
        return required.done < required.planned ? required : of(SearchPhase.EXPLORING, ledger);
    }

    private static SearchProgress counting(SearchPhase phase, List<LedgerEntry> entries) {
        return new SearchProgress(phase, entries.stream().filter(LedgerEntry::hasRun).count(), entries.size());
    }
}
