/**
 * Two independent sources of randomness: {@link dev.heddle.harness.random.Rng} for strategies' choices, and
 * {@link dev.heddle.harness.random.NodeRandom} for random numbers that the target draws.
 */
package dev.heddle.harness.random;
