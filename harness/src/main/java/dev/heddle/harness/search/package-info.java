/**
 * What to try: many executions, on all cores, until one fails or the budget is used up. Start reading at
 * {@link dev.heddle.harness.search.Search}.
 *
 * <p>The planners in {@code plan} propose batches of trials, the runner in {@code trial} runs them, and the
 * {@code ledger} records them. The classes of this package divide the batches among workers, and know no kind of trial.
 */
package dev.heddle.harness.search;
