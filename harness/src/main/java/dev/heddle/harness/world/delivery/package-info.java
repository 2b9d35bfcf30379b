/**
 * The buffer in which messages, timers and tasks wait until they are delivered, the nodes that they travel between, and
 * the times at which they are due. Start reading at {@link dev.heddle.harness.world.delivery.PendingEvents}.
 */
package dev.heddle.harness.world.delivery;
