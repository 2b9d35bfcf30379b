/**
 * Invariants: properties that are checked after every step. An {@link dev.heddle.harness.invariant.Invariant} sees only
 * the states of the nodes and what clients sent and received. {@link dev.heddle.harness.invariant.Monitors} runs the
 * checks.
 */
package dev.heddle.harness.invariant;
