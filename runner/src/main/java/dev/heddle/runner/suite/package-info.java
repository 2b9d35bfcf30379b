/** Runs existing tests in many orders, and explains those that fail in some of them. */
package dev.heddle.runner.suite;
