package dev.heddle.brokers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.kafka.Kafka;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server for which Heddle has no code, and mistakes in the description of one. */
@Tag("long")
class ServerTest {

    private static Program zooKeeper(String mainClass) {
        return Program.fromMaven("org.apache.zookeeper.server." + mainClass, "org.apache.zookeeper:zookeeper:3.9.4",
                "io.dropwizard.metrics:metrics-core:4.1.12.1", "org.xerial.snappy:snappy-java:1.1.10.5");
    }

    /** The application connects at once, and fails if the server is not there yet. */
    private static Scenario askingFor(Program program) {
        var answers = Scenario.fake(Appendable.class, StringBuilder::new);
        var server = Scenario.server("zk", program, "/etc/zoo.cfg").host("zk.example.com")
                .file("/etc/zoo.cfg", "clientPort=2181\ndataDir=/var/lib/zookeeper");
        return Scenario.processes(Scenario.process("app", arguments -> {
            try (Socket socket = new Socket("zk.example.com", 2181)) {
                socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
                answers.client().append(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            }
        })).uses(server).rounds(1)
                .eventually("served", Duration.ofSeconds(30), s -> s.of(answers).toString().contains("version: 3.9.4"));
    }

    private static void assertRefused(String message, ScenarioSupplier scenario) {
        var refused = assertThrows(RuntimeException.class, () -> Heddle.settings().executions(1).fuzz(scenario));
        assertTrue(refused.getMessage().contains(message), refused.getMessage());
    }

    @Test
    void aServerRunsFromItsOwnJarsBeforeTheApplicationStarts() {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.apache.zookeeper.ZooKeeper"));
        Heddle.settings().executions(3).fuzz(() -> askingFor(zooKeeper("ZooKeeperServerMain")));
    }

    @Test
    void aProgramDoesNotSeeTheClassesOfTheTest() {
        assertRefused("cannot load the program for zk: cannot find class 'kafka.Kafka'",
                () -> askingFor(Program.inJars("kafka.Kafka", "target/classes")));
    }

    @Test
    void mistakesAreNamed() {
        assertRefused("has no method void main", () -> askingFor(zooKeeper("ServerConfig")));
        assertRefused("expected GROUP:ARTIFACT:VERSION", () -> askingFor(Program.fromMaven("Main", "zookeeper:3.9.4")));
        assertRefused("expected a host name and port", () -> Scenario.processes(1, () -> {}).uses(Kafka.at("kafka")));
    }
}
