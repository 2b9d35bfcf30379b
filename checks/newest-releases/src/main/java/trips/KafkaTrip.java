package trips;

import dev.heddle.api.Scenario;
import dev.heddle.api.kafka.Kafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A record that is produced, and then consumed by a group. */
final class KafkaTrip {
    private static final String BROKER = "kafka:9092";
    private static final String TOPIC = "replies";

    static Scenario scenario() {
        return RoundTrips.calling(KafkaTrip::call).uses(Kafka.at(BROKER).topic(TOPIC, 1));
    }

    private static String call() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", BROKER, "group.id", "trip", "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(TOPIC, RoundTrips.REPLY)).get();
            consumer.subscribe(List.of(TOPIC));
            return consumer.poll(Duration.ofSeconds(30)).iterator().next().value();
        }
    }
}
