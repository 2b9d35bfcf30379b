/** Vote and acknowledgement counting. */
package dev.heddle.raft.quorum;
