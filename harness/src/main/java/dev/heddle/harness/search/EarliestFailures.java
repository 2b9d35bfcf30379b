package dev.heddle.harness.search;

import dev.heddle.harness.run.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** The first failure of each kind, in the order of {@linkplain BatchId batches} and not of real time. Thread-safe. */
final class EarliestFailures {

    private static final String ANY_VIOLATION = "";

    private record InBatch(BatchId batch, FailingExecution failing) {}

    private final SearchOptions options;
    private final Map<String, InBatch> byKind = new TreeMap<>();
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
        String kind = isOutlasted(failing) ? ANY_VIOLATION : options.kindOf(failing);
        byKind.merge(kind, new InBatch(batch, failing), BinaryOperator.minBy(Comparator.comparing(InBatch::batch)));
        if (endsSearch(failing)) {
            last = batch;
        }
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
        return byKind.values().stream().map(InBatch::failing)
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
    synchronized List<FailingExecution> list() {
        return byKind.values().stream().filter(one -> counts(one.batch))
                .sorted(Comparator.comparing((InBatch one) -> one.failing.standing()).thenComparing(InBatch::batch))
                .map(InBatch::failing).toList();
    }
}
