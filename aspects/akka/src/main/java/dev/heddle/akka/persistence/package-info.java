/** The simulated database for persistent actors, which backs the Akka Persistence plugins. */
package dev.heddle.akka.persistence;
