package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The obligation that a call which a request causes has failed in at least one way, and that the sweep has
 * tried to lose a change both before and after its effect.
 *
 * @param cells the trials at the call, of the planner that requires it
 * @param estimate the end of a sentence about the time that all calls need, or an empty string
 */
record CallSwept(String subject, List<Matrix.Cell> cells, String estimate) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SWEPT;
    }

    @Override
    public List<LedgerEntry> trials(Observed observed) {
        return cells.stream().map(Matrix.Cell::entry).toList();
    }

    @Override
    public Assessment assess(Observed observed) {
        List<TrialStatus> trials = cells.stream().map(Matrix.Cell::status).toList();
        boolean lacksLoss = cells.stream()
                .anyMatch(cell -> cell.row().needsLoss(cell.fault()) && cell.status() == TrialStatus.NOT_TRIED);
        // A failed trial did not end the search, so its failure is accepted.
        if (trials.stream().anyMatch(TrialStatus::isDecided)) {
            return lacksLoss ? Assessment.missing(this, "the time ran out before '" + subject + "' was lost both before"
                    + " and after its effect; increase the time limit" + estimate) : Assessment.met(this);
        }
        if (trials.contains(TrialStatus.NOT_TRIED)) {
            return Assessment.missing(this, "the time ran out before a fault was tried at '" + subject + "';"
                    + " increase the time limit" + estimate);
        }
        if (trials.contains(TrialStatus.UNDECIDED)) {
            return Assessment.refuted(this, "each trial that made the call '" + subject + "' fail reached a limit"
                    + " or a known defect before it was decided;"
                    + " look for endless retries, or make executions longer with runsFor");
        }
        return Assessment.refuted(this, "the call '" + subject + "' did not happen again when a trial was to make it"
                + " fail; run 'heddle audit' to look for state that outlives an execution");
    }

    /** Returns an obligation for each call at which a trial is required, unless no enabled fault can hit it. */
    static List<CallSwept> allOf(Observed observed) {
        Map<Matrix.Row, List<Matrix.Cell>> byCall = observed.ledger().cells().stream()
                .collect(Collectors.groupingBy(Matrix.Cell::row, LinkedHashMap::new, Collectors.toList()));
        List<List<Matrix.Cell>> calls = byCall.values().stream()
                .filter(cells -> cells.stream().anyMatch(cell -> cell.entry().isRequired()))
                .filter(cells -> cells.stream().anyMatch(CallSwept::canHit)).toList();
        String estimate = timeFor(calls, observed);
        return calls.stream().map(cells -> new CallSwept(cells.get(0).claim().subject(), cells, estimate)).toList();
    }

    private static boolean canHit(Matrix.Cell cell) {
        return cell.status() != TrialStatus.NO_EFFECT && cell.status() != TrialStatus.EXCLUDED;
    }

    /** Extrapolates the time for all calls. It errs on the long side, because the time so far includes the surveys. */
    private static String timeFor(List<List<Matrix.Cell>> calls, Observed observed) {
        long done = calls.stream()
                .filter(cells -> cells.stream().anyMatch(cell -> cell.status() == TrialStatus.PASSED)).count();
        if (done == 0 || done == calls.size()) {
            return "";
        }
        long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(observed.tally().nanos() / done * calls.size());
        return " to about " + seconds + "s (" + done + " of " + calls.size() + " calls are done)";
    }
}
