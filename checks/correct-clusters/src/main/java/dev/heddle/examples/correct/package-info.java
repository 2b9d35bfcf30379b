/** Ordinary clustered applications without bugs, whose searches must pass. */
package dev.heddle.examples.correct;
