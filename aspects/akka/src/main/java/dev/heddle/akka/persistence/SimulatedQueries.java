package dev.heddle.akka.persistence;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.Sequence;
import akka.persistence.query.TimeBasedUUID;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.persistence.EventSource.Selection;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.system.journal.StoredEvent;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import scala.Option;

/** The standard Akka Persistence queries, backed by the simulated database. */
final class SimulatedQueries implements Queries {

    private static final String CURRENT = "current";
    private static final String REFRESH = "refresh-interval";
    private static final Duration DEFAULT_REFRESH = Duration.ofSeconds(1);
    /** The high half of a version 1 UUID, without its timestamp (RFC 9562). */
    private static final long TIME_UUID = 0x1000;

    private final DatabaseCalls database;
    private final ExtendedActorSystem system;
    private final Config config;
    private final Remark used;

    /** @param name the path of the read journal's settings in {@code all} */
    SimulatedQueries(DatabaseCalls database, ExtendedActorSystem system, Config all, String name) {
        this.database = database;
        this.system = system;
        config = all.getConfig(name);
        used = Remark.ofUsed(Replacement.JOURNAL, name);
    }

    @Override
    public Object answer(Method method, Object[] arguments) {
        database.uses(used);
        List<Object> values = arguments == null ? List.of() : Arrays.asList(arguments);
        String name = method.getName();
        boolean current = name.startsWith(CURRENT);
        String text = "query " + name + (values.isEmpty() ? "" : " " + values.get(0));
        EventSource events = new EventSource(database, text, current ? null : refreshInterval());
        String query = current ? name.substring(CURRENT.length()) : name;
        Object result = answer(query.toLowerCase(Locale.ROOT) + "/" + values.size(), values, events);
        if (result == null) {
            throw DatabaseCalls.unknown("read journal", method.getDeclaringClass().getSimpleName() + "." + name);
        }
        return forScala(result, method.getReturnType());
    }

    private Duration refreshInterval() {
        return config.hasPath(REFRESH) ? config.getDuration(REFRESH) : DEFAULT_REFRESH;
    }

    /** Returns a result for the Java API, or null if there is no query with this name and number of arguments. */
    private Object answer(String query, List<Object> values, EventSource events) {
        return switch (query) {
            case "eventsbypersistenceid/3" ->
                events.after(0, () -> byId((String) values.get(0), (Long) values.get(1), (Long) values.get(2)));
            case "eventsbytag/2" -> events.after(position(values.get(1)), () -> (event,
                    offset) -> event.tags().contains(values.get(0)) ? envelopes(event, offset(offset)) : List.of());
            case "persistenceids/0" -> events.after(0, SimulatedQueries::ids);
            case "persistenceids/2" ->
                page(events.after(0, SimulatedQueries::ids), values.get(0), (Long) values.get(1));
            default -> new SliceQueries(database, system, this::read).answer(query, values, events);
        };
    }

    private Selection byId(String id, long from, long to) {
        return new Selection() {
            @Override
            public List<?> elements(StoredEvent event, int offset) {
                long number = event.header().sequenceNr();
                return event.header().persistenceId().equals(id) && from <= number && number <= to
                        ? envelopes(event, Offset.sequence(number))
                        : List.of();
            }

            @Override
            public boolean isLast(StoredEvent event) {
                return event.header().persistenceId().equals(id) && event.header().sequenceNr() >= to;
            }
        };
    }

    private static Selection ids() {
        Set<String> seen = new HashSet<>();
        return (event, offset) -> Stream.of(event.header().persistenceId()).filter(seen::add).toList();
    }

    /**
     * Returns one page of the sorted ids.
     *
     * @param after an {@link Optional} or an {@link Option} with the last id of the previous page
     */
    private static Source<Object, NotUsed> page(Source<Object, NotUsed> ids, Object after, long limit) {
        String last = (String) (after instanceof Option<?> option
                ? option.getOrElse(() -> null)
                : ((Optional<?>) after).orElse(null));
        return ids.grouped(Integer.MAX_VALUE).mapConcat(all -> all.stream().map(String.class::cast).sorted()
                .filter(id -> last == null || id.compareTo(last) > 0).limit(limit).map(Object.class::cast).toList());
    }

    private List<EventEnvelope> envelopes(StoredEvent event, Offset offset) {
        return read(event).stream().map(one -> envelope(one, offset, event.millis())).toList();
    }

    private static EventEnvelope envelope(PersistentRepr event, Offset offset, long millis) {
        return StoredEvents.HAS_METADATA
                ? new EventEnvelope(
                        offset, event.persistenceId(), event.sequenceNr(), event.payload(), millis, event.metadata())
                : oldEnvelope(event, offset);
    }

    /** Calls the constructor of Akka 2.6.0, which Pekko 2.0 lacks. */
    private static EventEnvelope oldEnvelope(PersistentRepr event, Offset offset) {
        try {
            return EventEnvelope.class.getConstructor(Offset.class, String.class, long.class, Object.class)
                    .newInstance(offset, event.persistenceId(), event.sequenceNr(), event.payload());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create an EventEnvelope", e);
        }
    }

    /** Applies the event adapters of the journal that {@code write-plugin} names, or else of the default journal. */
    private List<PersistentRepr> read(StoredEvent event) {
        String journal = config.hasPath("write-plugin") ? config.getString("write-plugin") : "";
        return StoredEvents.read(event, system, Persistence.get(system).adaptersFor(journal));
    }

    /**
     * Returns the offset of an event. For the Cassandra plugin, it is a UUID whose timestamp is the event's position.
     */
    private Offset offset(int position) {
        return config.getString("class").contains("Cassandra")
                ? Offset.timeBasedUUID(new UUID((long) position << Integer.SIZE | TIME_UUID, Long.MIN_VALUE))
                : Offset.sequence(position);
    }

    private static long position(Object offset) {
        if (offset instanceof Sequence sequence) {
            return sequence.value();
        } else if (offset instanceof TimeBasedUUID uuid) {
            return uuid.value().timestamp();
        } else if (offset == Offset.noOffset()) {
            return 0;
        }
        throw DatabaseCalls.unknown("read journal", "events by tag from a " + offset.getClass().getSimpleName());
    }

    /** Converts a Java API result if the method belongs to the Scala API. */
    private static Object forScala(Object result, Class<?> wanted) {
        if (wanted.isInstance(result) || wanted.isPrimitive()) {
            return result;
        } else if (result instanceof Source<?, ?> source) {
            return source.asScala();
        } else if (result instanceof CompletionStage<?> stage) {
            return Conversions.toScala(stage.thenApply(
                    value -> value instanceof Optional<?> optional ? Option.apply(optional.orElse(null)) : value));
        }
        return ((SliceQueries.Ranges) result).as(wanted);
    }
}
