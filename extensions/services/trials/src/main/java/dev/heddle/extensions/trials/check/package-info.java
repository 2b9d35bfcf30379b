/** The judge of executions that play scripts, and its reference runs. */
package dev.heddle.extensions.trials.check;
