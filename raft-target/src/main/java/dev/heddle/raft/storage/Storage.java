package dev.heddle.raft.storage;

/**
 * A server's stable storage: a journal whose records survive a crash only after {@link #sync()}. An implementation
 * that fails throws a {@link StorageException}, and the server stops.
 */
public interface Storage {

    /** Appends a record to the journal. The record is not durable until the next {@link #sync()}. */
    void write(JournalRecord record);

    /** Makes all records written so far durable. */
    void sync();

    /** Returns the contents of the journal; called once when the server starts. */
    Recovered recover();
}
