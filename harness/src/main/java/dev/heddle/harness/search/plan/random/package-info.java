/** The planners of random executions, which get their choices from {@code strategy}. */
package dev.heddle.harness.search.plan.random;
