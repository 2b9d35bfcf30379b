package dev.heddle.runner.obligation;

import dev.heddle.harness.search.sweep.Matrix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The obligation that a call which a request causes has failed in at least one way.
 *
 * @param trials the states of the call's trials
 * @param estimate the end of a sentence about the time that all calls need, or an empty string
 */
record CallSwept(String subject, List<Matrix.CellStatus> trials, String estimate) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SWEPT;
    }

    @Override
    public Assessment assess(Observed observed) {
        // A failed trial did not end the search, so its failure is accepted.
        if (trials.stream().anyMatch(Matrix.CellStatus::isDecided)) {
            return Assessment.met(this);
        }
        if (trials.contains(Matrix.CellStatus.NOT_TRIED)) {
            return Assessment.missing(this, "the time ran out before a fault was tried at '" + subject + "';"
                    + " increase the time limit" + estimate);
        }
        if (trials.contains(Matrix.CellStatus.UNDECIDED)) {
            return Assessment.refuted(this, "each trial that made the call '" + subject + "' fail reached a limit"
                    + " or a known defect before it was decided;"
                    + " look for endless retries, or make executions longer with runsFor");
        }
        return Assessment.refuted(this, "the call '" + subject + "' did not happen again when a trial was to make it"
                + " fail; run 'heddle audit' to look for state that outlives an execution");
    }

    /** Returns an obligation for each call that a request causes, unless no enabled fault can hit it. */
    static List<CallSwept> allOf(Observed observed) {
        Map<Matrix.Row, List<Matrix.CellStatus>> byCall = new LinkedHashMap<>();
        for (Matrix.Cell cell : observed.tally().statistics().sweep().cells()) {
            boolean canHit =
                    cell.status() != Matrix.CellStatus.NO_EFFECT && cell.status() != Matrix.CellStatus.EXCLUDED;
            if (cell.row().causedByRequest() && canHit) {
                byCall.computeIfAbsent(cell.row(), first -> new ArrayList<>()).add(cell.status());
            }
        }
        String estimate = timeFor(byCall.values(), observed);
        return byCall.keySet().stream().map(row -> new CallSwept(row.site().words(), byCall.get(row), estimate))
                .toList();
    }

    /** Extrapolates the time for all calls. It errs on the long side, because the time so far includes the surveys. */
    private static String timeFor(Collection<List<Matrix.CellStatus>> calls, Observed observed) {
        long done = calls.stream().filter(trials -> trials.contains(Matrix.CellStatus.PASSED)).count();
        if (done == 0 || done == calls.size()) {
            return "";
        }
        long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(observed.tally().nanos() / done * calls.size());
        return " to about " + seconds + "s (" + done + " of " + calls.size() + " calls are done)";
    }
}
