package dev.heddle.raft;

/** A message that only a seeded bug in {@link Rules} sends. The correct algorithm sends no such messages. */
public non-sealed interface PrivateMessage extends RaftMessage {

    /**
     * Handles this message and returns the receiver's new state. The term of {@code state} is at least the term of this
     * message.
     */
    RaftState handle(RaftState state, Effects effects);
}
