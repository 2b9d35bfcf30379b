package dev.heddle.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.embeddedkafka.EmbeddedKafka$;
import io.github.embeddedkafka.EmbeddedKafkaConfig;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.Duration;

/** A test with the Scala library embedded-kafka that must pass. */
class WithScalaKafka {
    private final EmbeddedKafka$ kafka = EmbeddedKafka$.MODULE$;
    private final EmbeddedKafkaConfig config = EmbeddedKafkaConfig.defaultConfig();

    @Test
    void roundTrip() {
        String received = kafka.withRunningKafka(() -> {
            kafka.publishStringMessageToKafka("orders", "tea", config);
            return kafka.consumeFirstStringMessageFrom("orders", false, Duration.create(5, TimeUnit.SECONDS), config);
        }, config);
        assertEquals("tea", received);
    }
}
