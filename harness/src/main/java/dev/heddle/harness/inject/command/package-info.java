/** The commands that clients send, and the workload that a search draws them from. */
package dev.heddle.harness.inject.command;
