/**
 * The trials that need no property: they overlap a scenario's listed requests, make them fail, and compare each outcome
 * with those of serial runs. Start reading at {@link dev.heddle.extensions.trials.plan.serial.ComparisonPlanner}.
 */
package dev.heddle.extensions.trials.plan.serial;
