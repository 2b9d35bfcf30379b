package dev.heddle.raft.client;

import java.util.Objects;

/**
 * A client's query to the state machine, such as {@code read}. It changes nothing and needs no log entry (thesis
 * §6.4).
 *
 * @param session the client's session, empty for none
 * @param sequence a number that identifies the query for the client
 * @param query the query
 */
public record ClientRead(String session, long sequence, String query) {

    public ClientRead {
        Objects.requireNonNull(session, "session");
        Objects.requireNonNull(query, "query");
    }

    /** Creates a query without a session. */
    public ClientRead(String query) {
        this("", 0, query);
    }

    @Override
    public String toString() {
        return session.isEmpty() ? query : query + " session=" + session + " sequence=" + sequence;
    }
}
