package dev.heddle.raft;

import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.RaftTimer;

/**
 * A receiver for the side effects of one step of the algorithm. No effect may happen before the term, vote and log of
 * the returned state are durable (§5.2, Figure 2: "updated on stable storage before responding to RPCs").
 */
public interface Effects {

    /** Sends a message to another server. */
    void send(String peer, RaftMessage message);

    /** Starts a timer, or restarts it if it is running. */
    void arm(RaftTimer timer);

    /** Stops a timer if it is running. */
    void cancel(RaftTimer timer);

    /**
     * Responds to a read or a membership change.
     *
     * @param requestId the id of the request
     */
    void answer(long requestId, RequestOutcome answer);
}
