package dev.heddle.akka.persistence;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import dev.heddle.system.journal.StoredEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The stream of one query. It fetches events from the database when its consumer asks for more. Each fetch is an event
 * in the execution, so it takes time and can fail.
 */
final class EventSource {

    private final DatabaseCalls database;
    private final String text;
    /** The time between fetches of a live query, or null if the query returns only the events that already exist. */
    private final Duration interval;

    /** The events that a query selects, and the elements that it produces from them. */
    interface Selection {

        /** Returns the elements for an event; none if the query does not select it. */
        List<?> elements(StoredEvent event, int offset);

        /** Returns true if no later event can be selected. */
        default boolean isLast(StoredEvent event) {
            return false;
        }
    }

    /** @param text the name of a fetch in schedules */
    EventSource(DatabaseCalls database, String text, Duration interval) {
        this.database = database;
        this.text = text;
        this.interval = interval;
    }

    /** Returns the elements for all events after an offset. Each run of the stream gets a new selection. */
    Source<Object, NotUsed> after(long offset, Supplier<Selection> selections) {
        return Source.single(selections).flatMapConcat(factory -> {
            Cursor cursor = new Cursor(factory.get(), offset);
            return Source.unfoldAsync(cursor, Cursor::next);
        }).mapConcat(batch -> batch);
    }

    private final class Cursor {

        private final Selection selection;
        private long offset;
        private boolean ended;

        Cursor(Selection selection, long offset) {
            this.selection = selection;
            this.offset = offset;
        }

        CompletionStage<Optional<Pair<Cursor, List<Object>>>> next() {
            CompletableFuture<Void> arrived = new CompletableFuture<>();
            Runnable fetch = () -> database.request(text, () -> arrived.complete(null), arrived::completeExceptionally);
            if (ended) {
                return CompletableFuture.completedFuture(Optional.empty());
            } else if (interval != null && offset >= database.database().lastOffset()) {
                database.afterNextEvent(interval, fetch);
            } else {
                fetch.run();
            }
            return arrived.thenApply(none -> Optional.of(Pair.create(this, read())));
        }

        private List<Object> read() {
            List<Object> elements = new ArrayList<>();
            while (!ended && offset < database.database().lastOffset()) {
                StoredEvent event = database.database().eventAt((int) ++offset);
                if (event != null && database.sees(event)) {
                    elements.addAll(selection.elements(event, (int) offset));
                    ended = selection.isLast(event);
                }
            }
            ended |= interval == null;
            return elements;
        }
    }
}
