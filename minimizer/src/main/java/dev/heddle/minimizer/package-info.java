/**
 * Schedule minimization. {@link dev.heddle.minimizer.Minimizer} replays the candidates that each {@link
 * dev.heddle.minimizer.Pass} proposes, and keeps those that reproduce the same violation in a smaller execution.
 */
package dev.heddle.minimizer;
