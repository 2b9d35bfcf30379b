/**
 * What to try: many executions, on all cores, until one fails or the budget is used up. Start reading at
 * {@link dev.heddle.harness.search.Search}.
 *
 * <p>Each execution gets its choices from {@code strategy}, which draws them at random, or from {@code sweep}, which is
 * systematic.
 */
package dev.heddle.harness.search;
