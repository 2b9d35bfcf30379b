/**
 * Two independent sources of randomness: {@link dev.heddle.harness.support.random.Rng} for strategies' choices, and
 * {@link dev.heddle.harness.support.random.NodeRandom} for random numbers that the target draws.
 */
package dev.heddle.harness.support.random;
