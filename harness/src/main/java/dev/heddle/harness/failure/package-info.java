/** The ways in which code fails without violating a property: mistakes in a scenario, and refusals. */
package dev.heddle.harness.failure;
