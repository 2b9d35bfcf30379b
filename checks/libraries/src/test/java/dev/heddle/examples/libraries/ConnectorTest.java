package dev.heddle.examples.libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.api.kafka.Kafka;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.kafka.ConsumerSettings;
import org.apache.pekko.kafka.ProducerSettings;
import org.apache.pekko.kafka.Subscriptions;
import org.apache.pekko.kafka.javadsl.Consumer;
import org.apache.pekko.kafka.javadsl.Producer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** Pekko Connectors Kafka runs with its default client, whose producer reads constants from native code. */
class ConnectorTest {
    private static final String ADDRESS = "kafka:9092";

    @Test
    void producesAndConsumes() {
        assertEquals("3.8.0", AppInfoParser.getVersion());
        Heddle.settings().executions(1).fuzz(ConnectorTest::scenario);
    }

    static Scenario scenario() {
        var kafka = Kafka.at(ADDRESS).topic("orders", 1).topic("invoices", 1);
        return Scenario.processes(1, ConnectorTest::orderAndBill).uses(kafka).runsFor(Duration.ofSeconds(5)).rounds(1)
                .recoversWithin(Duration.ofSeconds(15), 1)
                .check(kafka.published("invoices", Duration.ofSeconds(15), s -> List.of("for tea")));
    }

    private static void orderAndBill() {
        ActorSystem system = ActorSystem.create("shop");
        var producer = ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(ADDRESS);
        var consumer = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(ADDRESS).withGroupId("billing").withProperty("auto.offset.reset", "earliest");
        var invoices = Consumer.plainSource(consumer, Subscriptions.topics("orders"))
                .map(order -> new ProducerRecord<String, String>("invoices", "for " + order.value()));
        Source.single(new ProducerRecord<String, String>("orders", "tea")).concat(invoices)
                .runWith(Producer.plainSink(producer), system);
    }
}
