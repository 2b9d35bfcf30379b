/**
 * Everything that happens to the system from outside: faults, client commands, and the starts of nodes and phases.
 *
 * <p>This package has the types that they share. Each is an {@link dev.heddle.harness.inject.ExternalAction} that a
 * search draws through a {@link dev.heddle.harness.inject.Move}, and that a replay finds again through
 * {@link dev.heddle.harness.inject.Match}.
 */
package dev.heddle.harness.inject;
