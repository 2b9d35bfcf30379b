/** Runs existing tests in many schedules, and explains those that fail in some of them. */
package dev.heddle.runner.suite;
