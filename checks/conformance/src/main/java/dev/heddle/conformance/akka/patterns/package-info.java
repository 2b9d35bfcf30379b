/** The smallest correct program for each documented pattern. Its only outcome proves that it did its work. */
package dev.heddle.conformance.akka.patterns;
