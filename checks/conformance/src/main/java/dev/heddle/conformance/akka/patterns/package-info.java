/** The smallest correct program for each documented pattern. Its single allowed outcome proves that it did its work. */
package dev.heddle.conformance.akka.patterns;
