package dev.heddle.raft.log;

import java.util.Objects;

/**
 * A client's command for the state machine, such as {@code append w7}. With a session, the command is applied once
 * even if the client sends it several times (thesis §6.3), and the reply contains its result. Without a session,
 * every committed copy is applied.
 *
 * @param session the client's session, empty for none
 * @param sequence the command's number in its session, from 1; 0 without a session
 * @param text the command
 */
public record ClientCommand(String session, long sequence, String text) implements LogCommand {

    public ClientCommand {
        Objects.requireNonNull(text, "text");
        if (session.isEmpty() ? sequence != 0 : sequence < 1) {
            throw new IllegalArgumentException("sequence number must be positive with a session and 0 otherwise,"
                    + " but got session='" + session + "', sequence=" + sequence);
        }
    }

    /** Creates a command without a session. */
    public ClientCommand(String text) {
        this("", 0, text);
    }

    public boolean hasSession() {
        return !session.isEmpty();
    }

    /** Returns a hash code that is stable across JVMs, which records do not guarantee. */
    @Override
    public int hashCode() {
        return text.hashCode() + 31 * (session.hashCode() + 31 * Long.hashCode(sequence));
    }

    /** Returns the text, followed by the session if there is one: {@code append w7 session=c1 sequence=3}. */
    @Override
    public String toString() {
        return hasSession() ? text + " session=" + session + " sequence=" + sequence : text;
    }
}
