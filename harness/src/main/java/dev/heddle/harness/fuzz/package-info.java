/** Searches, which run many executions on all cores, and the run directory that stores their failures. */
package dev.heddle.harness.fuzz;
