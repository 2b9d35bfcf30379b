/** Dining philosophers: a deadlock in which each philosopher waits for a neighbour. */
package dev.heddle.examples.philosophers;
