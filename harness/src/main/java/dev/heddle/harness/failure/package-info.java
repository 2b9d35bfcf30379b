/** Failures that are not property violations: scenario errors and blocked calls. */
package dev.heddle.harness.failure;
