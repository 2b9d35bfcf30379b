package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.kafka.Kafka;
import dev.heddle.api.kafka.Produce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;

/**
 * A Kafka consumer that keeps its offsets in a store. Offsets that arrive after a rebalance fail on the revoked
 * partition, so the retained partition never starts.
 */
final class Meters {
    private static final Duration POLL = Duration.ofMillis(50);

    public interface Store {
        CompletionStage<Map<TopicPartition, Long>> offsets(Set<TopicPartition> partitions);

        CompletionStage<Boolean> save(int partition, long offset, String value);

        List<String> all();
    }

    static final class MemoryStore implements Store {
        private final Map<Integer, Long> next = new TreeMap<>();
        private final List<String> values = new ArrayList<>();

        @Override
        public CompletionStage<Map<TopicPartition, Long>> offsets(Set<TopicPartition> partitions) {
            var offsets = new HashMap<TopicPartition, Long>();
            partitions.forEach(partition -> offsets.put(partition, next.getOrDefault(partition.partition(), 0L)));
            return CompletableFuture.completedFuture(offsets);
        }

        @Override
        public CompletionStage<Boolean> save(int partition, long offset, String value) {
            next.merge(partition, offset + 1, Math::max);
            return CompletableFuture.completedFuture(values.add(value));
        }

        @Override
        public List<String> all() {
            return values;
        }
    }

    record Poll() {}

    record Loaded(Set<TopicPartition> added, Map<TopicPartition, Long> offsets) {}

    static final class Reader extends AbstractActorWithTimers implements ConsumerRebalanceListener {
        private final Store store;
        private final boolean onlyNew;
        private final KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", "kafka:9092", "group.id", "meters",
                        "enable.auto.commit", "false", "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer());
        private final Set<TopicPartition> started = new HashSet<>();
        private Set<TopicPartition> revoked = Set.of();

        Reader(Store store, boolean onlyNew) {
            this.store = store;
            this.onlyNew = onlyNew;
            consumer.subscribe(List.of("readings"), this);
            getTimers().startTimerWithFixedDelay("poll", new Poll(), POLL);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            revoked = new HashSet<>(partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            consumer.pause(partitions);
            started.retainAll(partitions);
            var added = new HashSet<>(partitions);
            if (onlyNew) {
                added.removeAll(revoked);
            }
            revoked = Set.of();
            Patterns.pipe(store.offsets(new HashSet<>(partitions)).thenApply(offsets -> new Loaded(added, offsets)),
                    getContext().getDispatcher()).to(getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Poll.class, poll -> poll()).match(Loaded.class, this::start).build();
        }

        private void poll() {
            consumer.poll(POLL).forEach(reading -> store.save(reading.partition(), reading.offset(), reading.value()));
        }

        private void start(Loaded loaded) {
            try {
                loaded.offsets().forEach(consumer::seek);
                started.addAll(loaded.added());
                consumer.resume(started);
            } catch (IllegalStateException e) {
                getContext().getSystem().log().debug("not applied: {}", loaded);
            }
        }
    }

    private static void start(Store store, boolean onlyNew) {
        ActorSystem.create("meters").actorOf(Props.create(Reader.class, () -> new Reader(store, onlyNew)), "reader");
    }

    static Scenario scenario(Setup setup) {
        boolean onlyNew = setup.bug("only-new", "a rebalance starts only the partitions that are new");
        var kafka = Kafka.at("kafka:9092").topic("readings", 2);
        var store = Scenario.fake(Store.class, MemoryStore::new);
        return Scenario.processes(2, () -> start(store.client(), onlyNew))
                .uses(kafka)
                .clientsSend(kafka.servers(),
                        rng -> new Produce("readings", "meter" + rng.between(1, 9), "r" + rng.number()))
                .check(kafka.processing("readings", s -> s.of(store).all()).atLeastOnce(Duration.ofMinutes(3)))
                .tolerates(Fault.CRASH, Fault.SLOW_SERVICE);
    }
}
