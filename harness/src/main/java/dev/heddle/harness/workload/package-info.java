/** The commands that clients send during a search. */
package dev.heddle.harness.workload;
