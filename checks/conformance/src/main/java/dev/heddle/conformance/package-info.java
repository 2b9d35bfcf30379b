/** Runs small programs on the real runtime and in Heddle, and compares their outcomes. See docs/conformance.md. */
package dev.heddle.conformance;
