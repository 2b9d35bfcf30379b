/** The counting of votes and acknowledgements. */
package dev.heddle.raft.quorum;
