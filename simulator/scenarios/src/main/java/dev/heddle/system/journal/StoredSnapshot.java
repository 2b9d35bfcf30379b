package dev.heddle.system.journal;

/**
 * A snapshot in the database.
 *
 * @param millis the time of the write, since 1970-01-01T00:00:00Z
 * @param replica the replicated event sourcing metadata, or null
 */
public record StoredSnapshot(
        String persistenceId, long sequenceNr, long millis, StoredObject replica, StoredObject state) {}
