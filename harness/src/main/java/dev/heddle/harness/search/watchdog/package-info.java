/** The detection of executions that hang. Only this package reads the system clock. */
package dev.heddle.harness.search.watchdog;
