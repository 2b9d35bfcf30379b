/** The state that Akka, Scala and their libraries keep for the whole JVM: loggers, caches and counters. */
package dev.heddle.akka.runtime;
