/**
 * The sweep, which makes each distinct call fail once in each way. Start reading at
 * {@link dev.heddle.extensions.trials.plan.sweep.SweepPlanner}.
 */
package dev.heddle.extensions.trials.plan.sweep;
