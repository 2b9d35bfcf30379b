/** Deliberately nondeterministic targets that Heddle must detect. */
package dev.heddle.canary;
