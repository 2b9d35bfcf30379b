package dev.heddle.raft.client;

/** The algorithm's response to a pending read or membership change. A number identifies the request. */
public sealed interface RequestOutcome {

    /** A reply without details. */
    enum Plain implements RequestOutcome {
        /** The read may be served now, from the state machine applied up to the commit index (thesis §6.4). */
        READ_NOW,
        /** This server is not, or is no longer, the leader. Nothing was read or changed. */
        NOT_LEADER
    }

    /** The membership change was appended at this log index (§6). */
    record Appended(long index) implements RequestOutcome {}

    /** The leader rejected the request; nothing was changed. */
    record Refused(String reason) implements RequestOutcome {}
}
