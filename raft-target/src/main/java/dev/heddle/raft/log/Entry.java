package dev.heddle.raft.log;

import java.util.Objects;

/**
 * A log entry: a command and the term in which a leader received it (§5.3). Its index is its position in the
 * {@link Log}.
 */
public record Entry(long term, LogCommand command) {

    public Entry {
        Objects.requireNonNull(command, "command");
        if (term < 1) {
            throw new IllegalArgumentException("an entry's term must be at least 1, was " + term);
        }
    }

    /** Creates an entry with a command that belongs to no session. */
    public Entry(long term, String command) {
        this(term, new ClientCommand(command));
    }

    /** Returns a hash code that is stable across JVMs, which records do not guarantee. */
    @Override
    public int hashCode() {
        return 31 * Long.hashCode(term) + (command == NoOp.INSTANCE ? 0 : command.hashCode());
    }

    @Override
    public String toString() {
        return term + ":" + command;
    }
}
