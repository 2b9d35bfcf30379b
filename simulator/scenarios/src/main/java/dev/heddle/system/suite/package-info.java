/** The types that the runner, the adapter and the test frameworks share to run existing tests. */
package dev.heddle.system.suite;
