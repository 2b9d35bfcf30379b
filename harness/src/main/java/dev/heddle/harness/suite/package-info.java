/** The types by which the runner, the adapter and the test frameworks work together on existing tests. */
package dev.heddle.harness.suite;
