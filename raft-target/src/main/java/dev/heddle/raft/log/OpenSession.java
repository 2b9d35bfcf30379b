package dev.heddle.raft.log;

/**
 * A client's request to open a session, and the log entry that opens it (thesis §6.3). The session is named after the
 * index of its entry, which makes the name unique. The reply contains the name as its result.
 */
public record OpenSession() implements LogCommand {

    /** Returns a hash code that is stable across JVMs, which records do not guarantee. */
    @Override
    public int hashCode() {
        return 1;
    }

    @Override
    public String toString() {
        return "open-session";
    }
}
