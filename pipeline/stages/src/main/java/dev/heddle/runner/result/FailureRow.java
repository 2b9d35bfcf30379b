package dev.heddle.runner.result;

import dev.heddle.harness.search.ScheduleNeeds;
import dev.heddle.harness.search.ledger.FailureHistory.Occurrences;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One distinct failure in the result of a search.
 *
 * @param failures the group's failures that have a schedule, the clearest first. There are none if only another process
 *     of a running search has found it.
 */
public record FailureRow(FailureGroups.Group group, List<FailureSummary> failures) {
    public String signature() {
        return group.head().kind().signature();
    }

    /** Returns the number of executions and trials with this failure, or 0 if they were not counted. */
    public long count() {
        return group.occurrences().map(Occurrences::count).orElse(0L);
    }

    /** Returns the time from the start of the search to the first occurrence, if that is known. */
    public Optional<Long> firstNanos() {
        return group.occurrences().map(Occurrences::firstNanos);
    }

    /** Returns the {@link #firstNanos} in words. */
    public String firstTime() {
        return firstNanos().map(Quantity::ofTime).orElse("?");
    }

    /** Returns a phrase such as {@code needs crash, with append and read}, or an empty string if nothing is known. */
    public String needs() {
        FailureKind kind = group.head().kind();
        List<String> clauses = new ArrayList<>();
        Optional<ScheduleNeeds> minimized = group.head().minimized().filter(needs -> !needs.equals(ScheduleNeeds.NONE));
        if (minimized.isPresent()) {
            List<String> faults = minimized.get().faults();
            List<String> commands = minimized.get().commands();
            clauses.add("needs " + (faults.isEmpty() ? "no fault" : String.join(" and ", faults))
                    + (commands.isEmpty() ? "" : ", with " + String.join(" and ", commands)));
        } else if (!kind.faults().isEmpty()) {
            clauses.add("needs at most " + String.join(" and ", kind.faults()));
        }
        if (kind.isFollowUp()) {
            clauses.add("seen only after " + String.join(" and ", kind.after()));
        }
        return String.join("; ", clauses);
    }

    /** Returns the failures beside the one that stands for the row. */
    public List<FailureSummary> variants() {
        return failures.stream().skip(1).toList();
    }
}
