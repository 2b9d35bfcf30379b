package dev.heddle.containers;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.containers.output.WaitingConsumer;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.KafkaContainer;

/** Testcontainers usage that Heddle must report as unsupported. */
@SuppressWarnings("deprecation")
class NeedsDocker {
    private final PostgreSQLContainer<?> database = new PostgreSQLContainer<>("postgres:15");

    @Test
    void image() {
        new GenericContainer<>("redis:7").start();
    }

    @Test
    void exec() throws Exception {
        database.start();
        database.execInContainer("ls");
    }

    @Test
    void logs() {
        database.start();
        database.getLogs();
    }

    @Test
    void pause() {
        database.getDockerClient().pauseContainerCmd("1").exec();
    }

    @Test
    void output() {
        database.followOutput(new WaitingConsumer());
    }

    @Test
    void copy() {
        database.copyFileToContainer(Transferable.of(""), "/data.csv");
    }

    @Test
    void shellScript() {
        database.withCopyToContainer(Transferable.of(""), "/docker-entrypoint-initdb.d/users.sh").start();
    }

    @Test
    void command() {
        database.withCommand("postgres -c ssl=on").start();
    }

    @Test
    void locale() {
        database.withEnv("POSTGRES_INITDB_ARGS", "--locale=C").start();
    }

    @Test
    void compose() throws Exception {
        new ComposeContainer(Files.writeString(Files.createTempFile("compose", ".yml"), "services: {}").toFile())
                .start();
    }

    @Test
    void dockerfile() {
        new GenericContainer<>(new ImageFromDockerfile()).start();
    }

    @Test
    void fixedAddress() throws Exception {
        Sql.value("jdbc:postgresql://localhost:5432/shop", "SELECT 1");
    }

    @Test
    void sasl() {
        new KafkaContainer("apache/kafka:3.8.0")
                .withEnv("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:SASL_PLAINTEXT").start();
    }
}
