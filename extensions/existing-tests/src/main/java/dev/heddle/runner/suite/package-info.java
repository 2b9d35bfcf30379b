/** Runs existing tests under many schedules, and explains those that fail under some of them. */
package dev.heddle.runner.suite;
