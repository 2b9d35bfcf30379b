/**
 * The sweep, which makes each distinct call fail once in each way. Start reading at
 * {@link dev.heddle.harness.search.plan.sweep.SweepPlanner}.
 */
package dev.heddle.harness.search.plan.sweep;
