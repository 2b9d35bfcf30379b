/** Existing tests as a target: one process whose main thread runs a test framework. */
package dev.heddle.system.testing;
