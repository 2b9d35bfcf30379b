/** Invariants for any actor system. Scenarios choose them from {@link dev.heddle.invariants.GeneralInvariants}. */
package dev.heddle.invariants;
