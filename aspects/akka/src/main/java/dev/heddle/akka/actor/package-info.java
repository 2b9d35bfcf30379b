/** Actors, mailboxes and dispatchers on the simulated JVM, for both kinds of scenario. */
package dev.heddle.akka.actor;
