/** Two-phase commit: either all participants commit a transaction, or none. */
package dev.heddle.examples.commit;
