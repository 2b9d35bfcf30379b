package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.ledger.Ledger;
import java.util.Map;
import java.util.Set;

/**
 * Execution totals for all or part of a search.
 *
 * @param executions the number of executions that have ended
 * @param deliveries the number of deliveries in these executions
 * @param commands the number of client commands in these executions
 * @param replies the number of replies to clients in these executions
 * @param statistics the simulated time of these executions, and the reasons why they ended
 * @param nanos the duration of the search, or of the longest part if several parts ran at the same time
 */
public record Tally(long executions, long deliveries, long commands, long replies, SearchStatistics statistics,
        long nanos) {
    /** An empty tally. */
    public static final Tally NONE = new Tally(0, 0, 0, 0, SearchStatistics.NONE, 0);

    /** Returns a tally without executions. */
    static Tally uncounted(SearchStatistics statistics) {
        return new Tally(0, 0, 0, 0, statistics, 0);
    }

    /** Returns the number of executions that were not abandoned. */
    public long finished() {
        return executions - statistics.count(ExecutionEnd.ABANDONED);
    }

    public Ledger ledger() {
        return statistics.ledger();
    }

    /** Returns the sum of both tallies. */
    public Tally plus(Tally other) {
        return new Tally(
                executions + other.executions, deliveries + other.deliveries, commands + other.commands,
                replies + other.replies, statistics.plus(other.statistics), Math.max(nanos, other.nanos));
    }

    /** Returns these counts as those of an earlier release of Heddle, whose trials are no evidence for this one. */
    public Tally inherited() {
        return new Tally(executions, deliveries, commands, replies, statistics.inherited(executions), nanos);
    }

    /** Returns a tally that consists only of a remark. */
    public static Tally of(Remark remark) {
        SearchCoverage coverage = new SearchCoverage(Set.of(remark), RequestResults.NONE);
        return uncounted(SearchStatistics.uncounted(Ledger.EMPTY, Map.of(), coverage));
    }

    Tally lasting(long duration) {
        return new Tally(executions, deliveries, commands, replies, statistics, duration);
    }
}
