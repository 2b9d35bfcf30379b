/** Programs that show which orders and times are possible within a JVM, and which are not. */
package dev.heddle.conformance.akka.semantics;
