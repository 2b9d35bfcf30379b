/** Scenarios whose nodes are processes, each with an actor system of its own. */
package dev.heddle.akka.process;
