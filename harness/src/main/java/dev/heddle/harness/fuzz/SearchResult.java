package dev.heddle.harness.fuzz;

import java.util.List;

/**
 * The result of a search.
 *
 * @param failures the failure with the lowest execution number for each shape, in the order of executions
 * @param tally the counts of all executions
 */
public record SearchResult(List<FailingExecution> failures, Tally tally) {}
