/** Scripts: schedules that name requests of a scenario's list and one perturbation, but no times and no outcome. */
package dev.heddle.extensions.trials.script;
