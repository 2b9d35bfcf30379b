/** The explanation of two overlapping requests. */
package dev.heddle.services.trials.explanation;
