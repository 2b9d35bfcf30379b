/** Programs that show which interleavings and timings are possible within a JVM, and which are not. */
package dev.heddle.conformance.akka.semantics;
