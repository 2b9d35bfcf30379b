/**
 * The sweep, which makes each distinct call fail once in each way. Start reading at
 * {@link dev.heddle.services.trials.plan.sweep.SweepPlanner}.
 */
package dev.heddle.services.trials.plan.sweep;
