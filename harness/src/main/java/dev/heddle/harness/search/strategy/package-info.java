/**
 * The strategies with which a search chooses the next message, timer, command or fault.
 *
 * <p>An execution is a default schedule plus perturbations. {@link dev.heddle.harness.search.strategy.Round} draws them
 * for a scenario, {@link dev.heddle.harness.search.strategy.ThreadSearch} for an existing test, and
 * {@link dev.heddle.harness.search.strategy.Profile} has all their numbers.
 */
package dev.heddle.harness.search.strategy;
