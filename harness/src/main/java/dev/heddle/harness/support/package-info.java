/** Utilities that know nothing about executions, and that the engine shares with the modules above it. */
package dev.heddle.harness.support;
