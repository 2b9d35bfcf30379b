/** Runs small programs without Heddle and in Heddle, and compares their outcomes. See docs/conformance.md. */
package dev.heddle.conformance;
