/** Lookup of the action for a schedule event, or of the reason why there is none. */
package dev.heddle.harness.replay;
