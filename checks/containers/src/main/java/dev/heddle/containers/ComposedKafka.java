package dev.heddle.containers;

import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A test with Kafka in a Compose file that must pass. */
@Testcontainers
class ComposedKafka {
    @Container
    static final ComposeContainer COMPOSE = new ComposeContainer(ComposedPostgres.FILE).withServices("kafka");

    @Test
    void roundTrip() throws Exception {
        WithKafka.sendAndReceive("localhost:9092", 3);
    }
}
