/** Stage 1, search: runs a scenario's executions in one or more processes. */
package dev.heddle.runner.search;
