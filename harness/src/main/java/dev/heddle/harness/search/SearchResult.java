package dev.heddle.harness.search;

import java.util.List;

/**
 * The result of a search.
 *
 * @param failures the failure with the lowest execution number for each kind of failure, in execution order
 * @param tally the totals for all executions
 */
public record SearchResult(List<FailingExecution> failures, Tally tally) {}
