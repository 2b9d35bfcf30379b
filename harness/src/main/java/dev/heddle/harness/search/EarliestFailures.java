package dev.heddle.harness.search;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.FailureKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The first failure of each kind, in the order of {@linkplain BatchId batches} and not of real time. A failure is kept
 * only if no earlier one with its signature {@linkplain FailureKind#covers covers} it, which leaves few of them even in
 * a long search. Thread-safe.
 */
final class EarliestFailures {

    private static final FailureKind ANY_VIOLATION = FailureKind.named("");

    private final SearchOptions options;
    private final Map<FailureKind, BatchFailure> byKind = new TreeMap<>();
    /** The first batch whose failure ends the search. */
    private volatile BatchId last = BatchId.AFTER_ALL;
    /** True if a violation leaves the search running, as a finding does. Only the first one is kept even so. */
    private boolean outlastsViolations;

    EarliestFailures(SearchOptions options) {
        this.options = options;
    }

    /** Lets the search go on after a violation. Call this before the search begins. */
    void outlastViolations() {
        outlastsViolations = true;
    }

    synchronized void add(BatchId batch, FailingExecution failing) {
        if (supersede(batch)) {
            return;
        }
        if (endsSearch(failing)) {
            last = batch;
        }
        FailureKind kind = isOutlasted(failing) ? ANY_VIOLATION : failing.kind();
        for (Map.Entry<FailureKind, BatchFailure> kept : byKind.entrySet()) {
            if (kept.getValue().batch().compareTo(batch) <= 0 && replaces(kept.getKey(), kind)) {
                return;
            }
        }
        byKind.entrySet()
                .removeIf(kept -> batch.compareTo(kept.getValue().batch()) <= 0 && replaces(kind, kept.getKey()));
        byKind.put(kind, new BatchFailure(batch, failing));
    }

    private static boolean replaces(FailureKind earlier, FailureKind later) {
        return earlier.signature().equals(later.signature()) && earlier.covers(later);
    }

    /** Returns true if a failure has ended the search, although earlier batches may still be running. */
    boolean hasEnded() {
        return !last.equals(BatchId.AFTER_ALL);
    }

    boolean endsSearch(FailingExecution failing) {
        if (failing.standing() != FailingExecution.Standing.FATAL || isOutlasted(failing)) {
            return false;
        }
        return !options.keepGoing() || !(failing.outcome() instanceof Outcome.Violated);
    }

    private boolean isOutlasted(FailingExecution failing) {
        return outlastsViolations && failing.standing() == FailingExecution.Standing.FATAL
                && failing.outcome() instanceof Outcome.Violated;
    }

    /** Returns true if there is a finding, or a violation that is treated like one. */
    synchronized boolean hasFinding() {
        return byKind.values().stream().map(BatchFailure::failing)
                .anyMatch(failing -> failing.standing() == FailingExecution.Standing.FINDING || isOutlasted(failing));
    }

    /** Returns true if the search has ended in the given batch, or before it. */
    boolean supersede(BatchId batch) {
        return batch.compareTo(last) >= 0;
    }

    /** Returns true if a batch's results count, because the search has not ended before it. */
    boolean counts(BatchId batch) {
        return batch.compareTo(last) <= 0;
    }

    /**
     * Returns the failures up to the one that ends the search, followed by the findings and the warnings. Later ones
     * depend on the number of workers.
     */
    synchronized List<BatchFailure> list() {
        Comparator<BatchFailure> byStanding = Comparator.comparing(one -> one.failing().standing());
        return byKind.values().stream().filter(one -> counts(one.batch()))
                .sorted(byStanding.thenComparing(BatchFailure::batch)).toList();
    }
}
