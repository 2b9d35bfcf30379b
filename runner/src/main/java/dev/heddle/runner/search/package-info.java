/** Stage 1, search: runs the executions of a scenario in one or several processes. */
package dev.heddle.runner.search;
