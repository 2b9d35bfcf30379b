/** The decision whether a run has passed, which the command line and all build tools share. */
package dev.heddle.runner.verdict;
