package dev.heddle.system.journal;

import java.util.Set;

/**
 * An event in the database.
 *
 * @param key the key of its actor's data
 * @param millis the time of the write, since 1970-01-01T00:00:00Z
 */
public record StoredEvent(String key, EventHeader header, StoredObject payload, Set<String> tags, long millis) {
    /**
     * The metadata of an event.
     *
     * @param manifest the event adapter's manifest
     * @param replica the replicated event sourcing metadata, or null
     */
    public record EventHeader(
            String persistenceId, long sequenceNr, String manifest, String writerUuid, StoredObject replica) {}
}
