package dev.heddle.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** A test with Spring's embedded Kafka that must pass. */
@EmbeddedKafka(topics = "orders", partitions = 3)
class WithSpringKafka {
    @Test
    void roundTrip(EmbeddedKafkaBroker broker) throws Exception {
        var settings = KafkaTestUtils.consumerProps(broker, "billing", false);
        try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker));
                var consumer = new KafkaConsumer<Integer, String>(settings)) {
            broker.consumeFromAnEmbeddedTopic(consumer, "orders");
            producer.send(new ProducerRecord<>("orders", "tea")).get();
            assertEquals(3, producer.partitionsFor("orders").size());
            assertEquals("tea", KafkaTestUtils.getSingleRecord(consumer, "orders").value());
        }
    }
}
