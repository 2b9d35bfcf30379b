/** Errors that are not property violations: mistakes in a scenario, unsupported calls and injected exceptions. */
package dev.heddle.harness.world.error;
