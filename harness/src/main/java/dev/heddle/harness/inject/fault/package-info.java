/**
 * The faults that a search can inject.
 *
 * <p>Each fault has one definition, which covers its schedule syntax, effect, replay and probability.
 * {@link dev.heddle.harness.inject.fault.Faults} defines the simple faults, and lists every fault.
 */
package dev.heddle.harness.inject.fault;
