package dev.heddle.examples.explanations;

import static dev.heddle.api.Scenario.fake;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.kafka.CommitterSettings;
import akka.kafka.ConsumerMessage;
import akka.kafka.ConsumerSettings;
import akka.kafka.ProducerMessage;
import akka.kafka.ProducerSettings;
import akka.kafka.Subscriptions;
import akka.kafka.javadsl.Committer;
import akka.kafka.javadsl.Consumer;
import akka.kafka.javadsl.Producer;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** A stream that commits an offset before all earlier records are written (akka/alpakka-kafka#1242). */
class EarlyCommit {
    interface Broker {
        CompletionStage<Long> append(long value);
    }

    /** Copies a topic, with Kafka's own mock clients. The brokers of the target acknowledge in any order. */
    static class Copier extends AbstractActor {
        private static final TopicPartition IN = new TopicPartition("in", 0);
        final Set<Long> acknowledged = new TreeSet<>();
        long committed;
        private long next;
        private final MockConsumer<Long, Long> consumer = new MockConsumer<>(OffsetResetStrategy.EARLIEST) {
            @Override
            public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
                offsets.values().forEach(offset -> Copier.this.committed = offset.offset());
                super.commitAsync(offsets, callback);
            }
        };

        Copier(Broker broker, boolean oneSink) {
            ActorSystem system = getContext().getSystem();
            var producer = new MockProducer<Long, Long>() {
                @Override
                public Future<RecordMetadata> send(ProducerRecord<Long, Long> record, Callback callback) {
                    return broker.append(record.value()).thenApply(value -> {
                        acknowledged.add(value);
                        var metadata = new RecordMetadata(new TopicPartition("out", 0), 0, 0, 0, 0L, 0, 0);
                        callback.onCompletion(metadata, null);
                        return metadata;
                    }).toCompletableFuture();
                }
            };
            consumer.updateBeginningOffsets(Map.of(IN, 0L));
            var in = ConsumerSettings.create(system, new LongDeserializer(), new LongDeserializer())
                    .withGroupId("copy").withConsumerFactory(settings -> consumer);
            var out =
                    ProducerSettings.create(system, new LongSerializer(), new LongSerializer()).withProducer(producer);
            var commits = CommitterSettings.create(system).withMaxBatch(2).withMaxInterval(Duration.ofMillis(100));
            var copies = Consumer.committableSource(in, Subscriptions.assignment(IN))
                    .map(m -> ProducerMessage.<Long, Long, ConsumerMessage.Committable>single(
                            new ProducerRecord<>("out", m.record().offset()), m.committableOffset()));
            if (oneSink) {
                copies.to(Producer.committableSink(out, commits)).run(system);
            } else {
                copies.via(Producer.flexiFlow(out)).map(sent -> sent.passThrough()).to(Committer.sink(commits))
                        .run(system);
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("record", m -> !consumer.assignment().isEmpty(),
                    m -> consumer.addRecord(new ConsumerRecord<>("in", 0, next, next, next++))).build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean oneSink = setup.bug("committable-sink", "commits offsets in the order of the acknowledgements");
        var broker = fake(Broker.class, () -> CompletableFuture::completedFuture);
        var copier = node("copier", n -> new Copier(n.use(broker), oneSink));
        return Scenario.of(copier).tolerates(Fault.SERVICE).clientsSend(copier, rng -> "record")
                // The callbacks of the mock producer share a set without a lock, which is not the bug of interest.
                .skipProperties("no-data-race")
                .always("committed-is-written", s -> LongStream.range(0, s.of(copier).committed)
                        .allMatch(s.of(copier).acknowledged::contains));
    }
}
