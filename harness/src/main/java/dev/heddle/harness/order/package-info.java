/**
 * Delivery policies: the choice of the next message.
 *
 * <p>To add one, implement {@link dev.heddle.harness.order.DeliveryPolicy} and list it in {@link
 * dev.heddle.harness.order.DeliveryPolicies}. A policy does not influence commands, faults or the balance between
 * kinds of events.
 */
package dev.heddle.harness.order;
