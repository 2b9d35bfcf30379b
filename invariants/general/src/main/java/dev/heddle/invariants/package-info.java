/** Invariants of any system of actors. Scenarios choose them from {@link dev.heddle.invariants.GeneralInvariants}. */
package dev.heddle.invariants;
