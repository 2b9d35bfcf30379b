/** The replicated state machines. */
package dev.heddle.raft.machine;
