/** The explanation of two overlapping requests. */
package dev.heddle.extensions.trials.explanation;
