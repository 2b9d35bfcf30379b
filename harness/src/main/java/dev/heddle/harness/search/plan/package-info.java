/** The planners of a search. {@link dev.heddle.harness.search.plan.Planners} lists them. */
package dev.heddle.harness.search.plan;
