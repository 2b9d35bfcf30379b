package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Kafka tests that must pass. */
@SuppressWarnings("deprecation")
class WithKafka {
    @Test
    void twoBrokers() throws Exception {
        try (var confluent = new org.testcontainers.containers.KafkaContainer(
                DockerImageName.parse("confluentinc/cp-kafka:7.4.0"));
                var apache = new KafkaContainer("apache/kafka:3.8.0").withEnv("KAFKA_NUM_PARTITIONS", "2")) {
            apache.dependsOn(confluent).start();
            sendAndReceive(apache.getBootstrapServers(), 2);
            int port = apache.getFirstMappedPort();
            apache.stop();
            assertThrows(ConnectException.class, () -> new Socket("localhost", port).close());
            sendAndReceive(confluent.getBootstrapServers(), 1);
        }
    }

    static void sendAndReceive(String servers, int partitions) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", servers, "group.id", "billing", "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "tea")).get().offset());
            assertEquals(partitions, producer.partitionsFor("orders").size());
            consumer.subscribe(List.of("orders"));
            assertEquals("tea", consumer.poll(Duration.ofSeconds(30)).iterator().next().value());
        }
    }
}
