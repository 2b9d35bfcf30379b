/**
 * Schedule minimization. {@link dev.heddle.minimizer.LocalSearch} replays the candidates that reductions and
 * mutations propose, and keeps those that reproduce the same violation in a smaller execution.
 */
package dev.heddle.minimizer;
