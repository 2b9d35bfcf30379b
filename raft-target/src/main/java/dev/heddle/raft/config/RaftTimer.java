package dev.heddle.raft.config;

/** A server's timer, and the message that is delivered when the timer expires. */
public enum RaftTimer {
    /** Expires once, after a random time without contact from a leader or a granted vote (§5.2). */
    ELECTION("ElectionTimeout"),
    /** Expires periodically while the server is the leader (§5.2). */
    HEARTBEAT("Heartbeat"),
    /** Expires periodically while a candidate or leader may have unanswered RPCs (§5.1). */
    RETRY("Retry");

    private final String text;

    RaftTimer(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
