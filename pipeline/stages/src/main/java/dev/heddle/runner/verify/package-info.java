/** Stage 2, verify: checks that a saved schedule reproduces its failure. */
package dev.heddle.runner.verify;
