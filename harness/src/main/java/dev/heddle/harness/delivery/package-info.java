/** Nodes, the messages, timers and tasks that are pending between them, and the times at which they are delivered. */
package dev.heddle.harness.delivery;
