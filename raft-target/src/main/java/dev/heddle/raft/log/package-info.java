/** The replicated log, its commands and its snapshots. */
package dev.heddle.raft.log;
