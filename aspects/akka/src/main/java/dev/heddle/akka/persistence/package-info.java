/** The simulated database of persistent actors, behind the plugins of Akka Persistence. */
package dev.heddle.akka.persistence;
