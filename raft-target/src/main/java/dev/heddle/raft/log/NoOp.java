package dev.heddle.raft.log;

/** A command that does nothing, appended by a leader that needs a committed entry from its own term (thesis §6.4). */
public enum NoOp implements LogCommand {
    INSTANCE;

    @Override
    public String toString() {
        return "no-op";
    }
}
