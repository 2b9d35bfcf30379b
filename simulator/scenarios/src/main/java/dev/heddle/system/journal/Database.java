package dev.heddle.system.journal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** The data that nodes have stored in this execution: events, snapshots, states and leases. They survive crashes. */
public final class Database {
    private final Map<String, Entity> entities = new HashMap<>();
    private final Leases leases = new Leases();
    /** All events that were ever written, in offset order. */
    private final List<StoredEvent> log = new ArrayList<>();
    private final List<Long> timestampsMicros = new ArrayList<>();
    private final List<Runnable> readers = new ArrayList<>();

    /** Returns the data for a persistence id. */
    public Entity entity(String persistenceId) {
        return entities.computeIfAbsent(persistenceId, id -> new Entity());
    }

    /** Stores an event, and notifies the queries that are waiting for one. */
    public void append(StoredEvent event) {
        Entity entity = entity(event.key());
        entity.highestSequenceNr = Math.max(entity.highestSequenceNr, event.header().sequenceNr());
        entity.events.put(event.header().sequenceNr(), event);
        log.add(event);
        long earliest = timestampsMicros.isEmpty() ? 0 : timestampsMicros.getLast() + 1;
        timestampsMicros.add(Math.max(earliest, TimeUnit.MILLISECONDS.toMicros(event.millis())));
        assert timestampsMicros.size() == log.size() : "each offset must have one timestamp";
        List<Runnable> waiting = List.copyOf(readers);
        readers.clear();
        waiting.forEach(Runnable::run);
    }

    /** Returns the offset of the newest event. Offsets start at 1. */
    public int lastOffset() {
        return log.size();
    }

    /** Returns the event at the given offset, or null if it was deleted. */
    public StoredEvent eventAt(int offset) {
        StoredEvent event = log.get(offset - 1);
        return entity(event.key()).events.get(event.header().sequenceNr()) == event ? event : null;
    }

    /**
     * Returns the time at which the event at the given offset was stored. The times increase strictly with the offsets.
     */
    public Instant timestampAt(int offset) {
        return Instant.EPOCH.plus(timestampsMicros.get(offset - 1), ChronoUnit.MICROS);
    }

    /** Runs code once, after the next event is stored. */
    public void onNextEvent(Runnable reader) {
        readers.add(reader);
    }

    public Leases leases() {
        return leases;
    }

    /** Passes the persistence id and the payload of each event and of each durable state to an action, in order. */
    public void forEachPayload(BiConsumer<String, StoredObject> action) {
        new TreeMap<>(entities).forEach((key, entity) -> {
            entity.events.values().forEach(event -> action.accept(event.header().persistenceId(), event.payload()));
            if (entity.state != null) {
                action.accept(key, entity.state);
            }
        });
    }

    /** Removes everything, for the next execution. */
    public void clear() {
        entities.clear();
        leases.clear();
        log.clear();
        timestampsMicros.clear();
        readers.clear();
    }

    /** The events, snapshots and state of one persistent actor. */
    public static final class Entity {
        public final NavigableMap<Long, StoredEvent> events = new TreeMap<>();
        public final NavigableMap<Long, StoredSnapshot> snapshots = new TreeMap<>();
        /** The sequence numbers of the events that were stored after their write had timed out. */
        public final Set<Long> lateEvents = new HashSet<>();
        /** The highest sequence number ever written, even if that event was deleted. */
        public long highestSequenceNr;
        /** The revision of {@link #state}, or 0 if there was none. */
        public long revision;
        /** The durable state, or null if there is none. */
        public StoredObject state;
    }
}
