/** The statuses, and the pass or fail decision for a run, which the command line and all build tools share. */
package dev.heddle.runner.verdict;
