/**
 * Linearizability of clients' operations: is there an order that respects real time and in which a single copy of the
 * data would have given the same replies?
 *
 * <p>A scenario describes the single copy as a {@link dev.heddle.invariants.linearizability.SequentialSpec}. The
 * definition is that of Maurice Herlihy and Jeannette Wing, "Linearizability: A Correctness Condition for Concurrent
 * Objects", 1990.
 */
package dev.heddle.invariants.linearizability;
