package dev.heddle.akka.persistence;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.persistence.PersistentRepr;
import akka.persistence.PersistentRepr$;
import akka.persistence.journal.EventAdapters;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.system.journal.StoredEvent;
import dev.heddle.system.journal.StoredEvent.EventHeader;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Conversions from stored events to Akka events. */
final class StoredEvents {
    /** True if events and snapshots can have metadata, as they can since Akka 2.6.9. */
    static final boolean HAS_METADATA =
            Stream.of(PersistentRepr.class.getMethods()).anyMatch(method -> method.getName().equals("withMetadata"));

    private StoredEvents() {}

    /** Returns the events that a journal's adapters produce from a stored event. */
    static List<PersistentRepr> read(StoredEvent event, ActorSystem system, EventAdapters adapters) {
        EventHeader header = event.header();
        Supplier<String> name = () -> "event " + header.sequenceNr() + " of " + header.persistenceId();
        Object stored = Payloads.read(system, event.payload(), name);
        PersistentRepr envelope = PersistentRepr$.MODULE$.apply(null, header.sequenceNr(), header.persistenceId(),
                header.manifest(), false, ActorRef.noSender(), header.writerUuid());
        if (HAS_METADATA && header.replica() != null) {
            envelope = envelope.withMetadata(Payloads.read(system, header.replica(), name));
        }
        return Conversions.list(adapters.get(stored.getClass()).fromJournal(stored, header.manifest()).events())
                .stream().map(envelope::withPayload).toList();
    }
}
