package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;
import dev.heddle.api.Property;
import dev.heddle.api.States;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.property.ReadStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The ready-made properties for a topic's consumers. Created by {@link Kafka#processing}. */
@Experimental
public final class Processing {
    private final Kafka kafka;
    private final String topic;
    private final Function<States, ? extends Collection<?>> processed;
    private Function<KafkaRecord, ?> identity;

    Processing(Kafka kafka, String topic, Function<States, ? extends Collection<?>> processed,
            Function<KafkaRecord, ?> identity) {
        this.kafka = kafka;
        this.topic = topic;
        this.processed = processed;
        this.identity = identity;
    }

    /**
     * Identifies each record by a function's result, such as the record's key, instead of by its value. The result must
     * depend only on the record. Returns this object.
     */
    public Processing identifiedBy(Function<KafkaRecord, ?> id) {
        identity = id;
        return this;
    }

    /**
     * Returns {@code TOPIC-all-processed}: after all faults have ended, each acknowledged record has been processed.
     *
     * @param within the simulated time that the consumers need to catch up. A group notices a crash only after its
     *     {@code session.timeout.ms}, 45 seconds by default, so allow two minutes or more.
     */
    public Property atLeastOnce(Duration within) {
        return RecordCheck.eventually(topic + "-all-processed", within, (states, cache) -> {
            List<KafkaRecord> records = kafka.acknowledged(topic);
            Collection<?> done = processed.apply(states);
            return states.verdict(!records.isEmpty(),
                    cache.get(records, done, () -> unprocessed(records, new HashSet<>(done), states)));
        });
    }

    private Optional<Clause> unprocessed(List<KafkaRecord> records, Set<?> done, ReadStates states) {
        Set<Object> seen = new HashSet<>();
        for (KafkaRecord record : records) {
            Object id = identity.apply(record);
            if (!done.contains(id)) {
                requireComparable(id, done);
                return Optional.of(Clause.of("%s was acknowledged, but never processed", record.clause()));
            } else if (!seen.add(id)) {
                states.notCovered(topic + " has identical records, only one of which had to be processed");
            }
        }
        return Optional.empty();
    }

    private void requireComparable(Object id, Set<?> done) {
        boolean plain = id instanceof String || id instanceof Number;
        if (plain && !done.isEmpty() && done.stream().noneMatch(one -> one == null || id.getClass().isInstance(one))) {
            throw HookError.wrong("processing(\"" + topic + "\", …)", "returns objects of type "
                    + done.iterator().next().getClass().getSimpleName() + ", but records are identified by a "
                    + id.getClass().getSimpleName() + "; convert the records with identifiedBy(…)");
        }
    }

    /** Returns {@code TOPIC-processed-once}: nothing is processed more often than it occurs in the topic. */
    public Property atMostOnce() {
        return RecordCheck.always(topic + "-processed-once", processed, this::matchesRecord, done -> {
            Map<Object, List<KafkaRecord>> records = recordsByIdentity();
            Map<Object, Integer> counts = new HashMap<>();
            for (Object one : done) {
                List<KafkaRecord> equal = records.getOrDefault(one, List.of());
                int count = counts.merge(one, 1, Integer::sum);
                if (count > Math.max(1, equal.size())) {
                    return Optional.of(Clause.of("%s was processed %s", equal.isEmpty() ? one : equal.get(0).clause(),
                            count == 2 ? Clause.of("twice") : Clause.of("%s times", count)));
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Returns {@code TOPIC-key-order}: records with the same key are first processed in offset order.
     * Ignores duplicates, records without a key, and values that occur with several keys or in several partitions.
     */
    public Property inKeyOrder() {
        return RecordCheck.always(topic + "-key-order", processed, this::matchesRecord, done -> {
            Map<Object, List<KafkaRecord>> records = recordsByIdentity();
            Map<List<?>, KafkaRecord> latest = new HashMap<>();
            for (Object one : new LinkedHashSet<>(done)) {
                List<KafkaRecord> equal = records.getOrDefault(one, List.of());
                if (equal.stream().map(Processing::sequence).distinct().count() == 1 && equal.get(0).key() != null) {
                    KafkaRecord before = latest.get(sequence(equal.get(0)));
                    Optional<KafkaRecord> next =
                            equal.stream().filter(record -> before == null || record.offset() > before.offset())
                                    .findFirst();
                    next.ifPresent(record -> latest.put(sequence(record), record));
                    if (next.isEmpty()) {
                        return Optional.of(Clause.of("%s was processed before %s; both have the key %s",
                                before.clause(), equal.get(0).clause(), before.key()));
                    }
                }
            }
            return Optional.empty();
        });
    }

    private static List<?> sequence(KafkaRecord record) {
        return Arrays.asList(record.partition(), record.key());
    }

    private boolean matchesRecord(List<?> done) {
        return done.stream().anyMatch(recordsByIdentity()::containsKey);
    }

    private Map<Object, List<KafkaRecord>> recordsByIdentity() {
        Map<Object, List<KafkaRecord>> records = new HashMap<>();
        kafka.running().records(topic, true).forEach(
                record -> records.computeIfAbsent(identity.apply(record), any -> new ArrayList<>()).add(record));
        return records;
    }
}
