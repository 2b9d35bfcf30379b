/**
 * The state of one execution. The system under test reports to the {@link dev.heddle.harness.world.Port}, strategies
 * choose actions for the {@link dev.heddle.harness.world.World}, and invariants read it.
 *
 * <p>Pending messages, timers and tasks wait in {@code delivery}.
 */
package dev.heddle.harness.world;
