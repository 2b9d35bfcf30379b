/**
 * Checks of scenarios in tests: {@code CheckSettings} finds the scenario in the classpath of the test, replays
 * its corpus, and fuzzes it.
 */
package dev.heddle.runner.check;
