/**
 * Scenarios for the adapter tests. Each case exercises one join point. They are loaded by name, as targets, because
 * they must be woven.
 */
package dev.heddle.scenarios;
