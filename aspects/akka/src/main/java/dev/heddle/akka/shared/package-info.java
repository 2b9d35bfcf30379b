/** Scenarios whose nodes are top-level actors of one actor system. */
package dev.heddle.akka.shared;
