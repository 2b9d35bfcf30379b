/** The events that start a node, a recovery phase or a round, and the event that ends an execution. */
package dev.heddle.harness.inject.phase;
