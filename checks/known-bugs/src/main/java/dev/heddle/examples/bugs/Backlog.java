package dev.heddle.examples.bugs;

import akka.actor.ActorSystem;
import akka.kafka.ConsumerSettings;
import akka.kafka.ProducerSettings;
import akka.kafka.javadsl.Producer;
import akka.stream.javadsl.Source;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.kafka.Kafka;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic with a backlog, and a group of Alpakka Kafka consumers whose restarts cause rebalances. */
final class Backlog {
    static final String TOPIC = "orders";
    private static final String ADDRESS = "kafka:9092";
    private static final int PARTITIONS = 2;

    private Backlog() {}

    static Scenario consumedBy(Consumer<ActorSystem> consumer) {
        var consumers = Scenario.nodes(
                2, i -> Scenario.process("n" + i, arguments -> consumer.accept(ActorSystem.create("billing"))));
        return Scenario.processes(consumers, List.of(Scenario.process("shop", arguments -> publish())))
                .uses(Kafka.at(ADDRESS).topic(TOPIC, PARTITIONS))
                .runsFor(Duration.ofSeconds(60)).rounds(1)
                .tolerates(Fault.SHUTDOWN).serverFaults(0);
    }

    static ConsumerSettings<String, String> settings(ActorSystem system) {
        return ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(ADDRESS).withGroupId("billing").withProperty("auto.offset.reset", "earliest");
    }

    private static void publish() {
        ActorSystem system = ActorSystem.create("shop");
        var settings = ProducerSettings.create(system, new StringSerializer(), new StringSerializer());
        Source.range(0, 99).map(i -> new ProducerRecord<String, String>(TOPIC, i % PARTITIONS, null, "o" + i))
                .runWith(Producer.plainSink(settings.withBootstrapServers(ADDRESS)), system);
    }
}
