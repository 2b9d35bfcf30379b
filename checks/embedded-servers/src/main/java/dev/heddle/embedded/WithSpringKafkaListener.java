package dev.heddle.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A test with embedded Kafka in a Spring context that must pass. */
@SpringJUnitConfig
@DirtiesContext
@EmbeddedKafka(topics = "orders")
class WithSpringKafkaListener {
    @Configuration
    @EnableKafka
    static class Billing {
        final BlockingQueue<String> orders = new LinkedBlockingQueue<>();

        @Bean
        static ConcurrentKafkaListenerContainerFactory<?, ?> kafkaListenerContainerFactory(EmbeddedKafkaBroker broker) {
            var factory = new ConcurrentKafkaListenerContainerFactory<Integer, String>();
            factory.setConsumerFactory(
                    new DefaultKafkaConsumerFactory<>(KafkaTestUtils.consumerProps(broker, "billing", false)));
            return factory;
        }

        @KafkaListener(topics = "orders")
        void receive(String order) {
            orders.add(order);
        }
    }

    @Test
    void listenerReceives(@Autowired EmbeddedKafkaBroker broker, @Autowired Billing billing) throws Exception {
        try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker))) {
            producer.send(new ProducerRecord<>("orders", "tea"));
        }
        assertEquals("tea", billing.orders.poll(10, TimeUnit.SECONDS));
    }
}
