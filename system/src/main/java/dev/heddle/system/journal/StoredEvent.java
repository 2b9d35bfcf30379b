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
     * @param manifest the manifest of the event adapter
     * @param replica the metadata of replicated event sourcing, or null
     */
    public record EventHeader(
            String persistenceId, long sequenceNr, String manifest, String writerUuid, StoredObject replica) {}
}
