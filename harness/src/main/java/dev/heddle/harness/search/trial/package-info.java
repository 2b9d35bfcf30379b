/**
 * The types that all kinds of trial share. A {@link dev.heddle.harness.search.trial.Planner} proposes trials in
 * batches, and the {@link dev.heddle.harness.search.trial.BatchRunner} decides which of them share a start.
 */
package dev.heddle.harness.search.trial;
