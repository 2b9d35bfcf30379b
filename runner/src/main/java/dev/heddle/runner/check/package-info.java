/**
 * Scenario checks in tests: {@code CheckSettings} finds the scenario on the test classpath, replays
 * its regression schedules, and fuzzes it.
 */
package dev.heddle.runner.check;
