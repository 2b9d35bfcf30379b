/** Finds the action for an event of a schedule, or says why there is none. */
package dev.heddle.harness.replay;
