package dev.heddle.akka.persistence;

import akka.actor.ExtendedActorSystem;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.query.Offset;
import akka.persistence.query.Sequence;
import akka.persistence.query.TimestampOffset;
import akka.persistence.query.typed.EventEnvelope;
import dev.heddle.system.journal.StoredEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import scala.Option;
import scala.collection.immutable.Map.Map1;

/** The by-slice queries. They were added in Akka 2.6.18, so only this class links against them. */
final class SliceQueries {

    private final DatabaseCalls database;
    private final ExtendedActorSystem system;
    private final Function<StoredEvent, List<PersistentRepr>> adapted;

    /** The division of all slices into ranges, whose type differs between the Java and Scala APIs. */
    record Ranges(Persistence persistence, int count) {

        Object as(Class<?> wanted) {
            return wanted == List.class ? persistence.getSliceRanges(count) : persistence.sliceRanges(count);
        }
    }

    SliceQueries(
            DatabaseCalls database, ExtendedActorSystem system, Function<StoredEvent, List<PersistentRepr>> adapted) {
        this.database = database;
        this.system = system;
        this.adapted = adapted;
    }

    /** Returns a result for the Java API, or null if there is no query with this name and number of arguments. */
    Object answer(String query, List<Object> values, EventSource events) {
        return switch (query) {
            case "eventsbyslices/4" -> events.after(position((Offset) values.get(3)),
                    () -> (event,
                            offset) -> entityType(event).equals(values.get(0))
                                    && slice(event) >= (Integer) values.get(1)
                                    && slice(event) <= (Integer) values.get(2) ? envelopes(event, offset) : List.of());
            case "sliceforpersistenceid/1" -> Persistence.get(system).sliceForPersistenceId((String) values.get(0));
            case "sliceranges/1" -> new Ranges(Persistence.get(system), (Integer) values.get(0));
            case "timestampof/2" -> find(values).thenApply(found -> found.map(this::timestamp));
            case "loadenvelope/2" -> find(values).thenApply(Optional::orElseThrow)
                    .thenApply(offset -> envelopes(database.database().eventAt(offset), offset).get(0));
            default -> null;
        };
    }

    /** Returns the offset of the event with the given persistence id and sequence number. */
    private CompletionStage<Optional<Integer>> find(List<Object> values) {
        CompletableFuture<Optional<Integer>> found = new CompletableFuture<>();
        database.request("query event " + values, () -> found.complete(offsets().filter(offset -> {
            StoredEvent.EventHeader event = database.database().eventAt(offset).header();
            return values.equals(List.of(event.persistenceId(), event.sequenceNr()));
        }).findFirst()), found::completeExceptionally);
        return found;
    }

    private Stream<Integer> offsets() {
        return IntStream.rangeClosed(1, database.database().lastOffset()).boxed()
                .filter(offset -> database.database().eventAt(offset) != null);
    }

    private Instant timestamp(int offset) {
        return database.database().timestampAt(offset);
    }

    /** Returns the position of the last event that a reader at the given offset has seen. */
    private long position(Offset offset) {
        if (offset instanceof Sequence sequence) {
            return sequence.value();
        }
        TimestampOffset since = TimestampOffset.toTimestampOffset(offset);
        Instant firstUnseen = since.timestamp().plusNanos(since.seen().isEmpty() ? 0 : 1);
        return IntStream.rangeClosed(1, database.database().lastOffset())
                .filter(position -> timestamp(position).isBefore(firstUnseen)).count();
    }

    private List<EventEnvelope<Object>> envelopes(StoredEvent event, int position) {
        return adapted.apply(event).stream().map(one -> new EventEnvelope<>(
                TimestampOffset.apply(timestamp(position), new Map1<>(one.persistenceId(), one.sequenceNr())),
                one.persistenceId(), one.sequenceNr(), Option.apply(one.payload()), event.millis(), one.metadata(),
                entityType(event), slice(event))).toList();
    }

    private static String entityType(StoredEvent event) {
        String id = event.header().persistenceId();
        return id.substring(0, Math.max(0, id.indexOf('|')));
    }

    private int slice(StoredEvent event) {
        return Persistence.get(system).sliceForPersistenceId(event.header().persistenceId());
    }
}
