/**
 * Benchmarks of the engine, for developers. Each is a {@link dev.heddle.benchmarks.RateProbe}. The probes take turns
 * within one process, so their ratios stay meaningful even if the machine's speed varies.
 */
package dev.heddle.benchmarks;
