/**
 * Strategies decide what happens next. Search and replay are strategies over one loop.
 *
 * <p>An execution is a default schedule plus perturbations. {@link dev.heddle.harness.strategy.Round} draws them for a
 * scenario, {@link dev.heddle.harness.strategy.ThreadSearch} for an existing test, and {@link
 * dev.heddle.harness.strategy.Profile} has all their numbers.
 */
package dev.heddle.harness.strategy;
