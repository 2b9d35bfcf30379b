/** Ten correct programs, and the mutants that each lack one of their safeguards. */
package dev.heddle.examples.mutants;
