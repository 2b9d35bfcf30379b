/** Stage 2, verify: checks that a saved schedule repeats its failure. */
package dev.heddle.runner.verify;
