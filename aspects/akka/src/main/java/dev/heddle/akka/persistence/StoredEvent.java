package dev.heddle.akka.persistence;

import akka.actor.ActorSystem;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.EventAdapters;
import dev.heddle.akka.internal.Conversions;
import java.util.List;
import java.util.Set;

/**
 * An event in the database.
 *
 * @param key the key of its actor's data, see {@link DatabaseAccess#key}
 * @param envelope the event's metadata, without its payload
 * @param millis the time of the write, since 1970-01-01T00:00:00Z
 */
record StoredEvent(String key, PersistentRepr envelope, StoredObject payload, Set<String> tags, long millis) {

    /** Returns the events that the adapters of a journal make of this one. */
    List<PersistentRepr> read(ActorSystem system, EventAdapters adapters) {
        Object stored = payload.read(system);
        return Conversions.list(adapters.get(stored.getClass()).fromJournal(stored, envelope.manifest()).events())
                .stream().map(envelope::withPayload).toList();
    }
}
