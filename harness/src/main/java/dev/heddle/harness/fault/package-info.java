/**
 * The faults that a search can inject.
 *
 * <p>Each fault has one definition, which contains its line in schedules, its effect, its replay and its probability.
 * {@link dev.heddle.harness.fault.Faults} defines the simple faults, and lists all.
 */
package dev.heddle.harness.fault;
