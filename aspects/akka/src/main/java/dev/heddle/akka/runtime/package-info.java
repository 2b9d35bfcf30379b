/** The state that Akka keeps for the whole JVM: its logger, caches and counters. */
package dev.heddle.akka.runtime;
