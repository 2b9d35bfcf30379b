/**
 * The helpers shared by all programs, and the two ways to run a program. Only {@code SimulatedRun} depends on Heddle.
 * The build translates this package and the packages below it for Pekko.
 */
package dev.heddle.conformance.akka;
