/**
 * Tests of the simulated JVM. They are outside of Heddle's own packages, so that their lambdas count as the code of an
 * application.
 */
package dev.heddle.programs;
