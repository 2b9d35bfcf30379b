package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import org.junit.jupiter.api.Test;

/** Runs the ordinary tests of this module with the command line. */
class TestcontainersTest extends ContainerCheck {
    private static final String[] REFUSALS = {
        "the image redis:7",
        "called execInContainer",
        "called getLogs, which requires a real Docker daemon (at NeedsDocker.logs",
        "called pauseContainerCmd",
        "with a WaitingConsumer",
        "copied /data.csv",
        "the file /docker-entrypoint-initdb.d/users.sh",
        "-c ssl=on",
        "POSTGRES_INITDB_ARGS=--locale=C",
        "Docker Compose",
        "from a Dockerfile",
        "add postgres=jdbc:postgresql://localhost:5432/DATABASE to heddle.properties",
    };

    @Test
    void version1RunsInSeveralOrdersAndExplainsFailures() throws Exception {
        String output = heddle(10, "test WithPostgres NeedsDocker Mistaken --executions 4", VERSION_1);
        assertSays(output, REFUSALS);
        assertSays(output, "1 failed, 1 flaky, 13 unsupported, 6 passed", "dependency dev.heddle:heddle-kafka",
                "SELECT count FROM stock", "which returns (3)", "note: Heddle replaced the image postgres:9.6");
        assertFalse(output.contains("not be compared") || output.contains("closes its connection"), output);
    }

    @Test
    void version2RunsWithKafka() throws Exception {
        String output = heddle(13, "test With* NeedsDocker --executions 1",
                VERSION_2 + File.pathSeparator + "../../extensions/services/kafka/target/heddle-kafka.jar");
        assertSays(output, REFUSALS);
        assertSays(output, "13 unsupported, 8 passed", "SASL or TLS",
                "replaced the image apache/kafka:3.8.0 with Kafka");
    }

    @Test
    void aTestThatSkipsItselfIsSkippedIfItsImageIsMissing() throws Exception {
        assertSays(heddle(13, "test Skips* --executions 2", VERSION_2),
                "3 unsupported, 1 passed, 8 skipped without Docker", "mongo:7");
    }

    @Test
    void aComposeFileCannotReachTheHost() throws Exception {
        String output = heddle(13, "test LeavesProject --executions 1",
                VERSION_2 + File.pathSeparator + "../../extensions/services/kafka/target/heddle-kafka.jar");
        assertSays(output.replaceAll("\\s+", " "), "4 unsupported", "hosts, whose real path is outside",
                "passwd, whose real path is outside", "which starts a program", "config providers");
    }

    @Test
    void anUnreadableFileIsUnsupported() throws Exception {
        String output = heddle(13, "test UnreadableFiles --executions 1", VERSION_2);
        assertSays(output.replaceAll("\\s+", " "), "2 unsupported", "a.sql:1: the byte 0xf6 is not valid UTF-8",
                "with an unreadable file", "larger than the limit of 16 MiB");
    }

    @Test
    void aContainerEndsWithItsProcess() throws Exception {
        heddle(0, "fuzz " + CrashingShop.class.getName() + "#scenario --executions 3", VERSION_2);
    }

    @Test
    void aMissingServerIsNoFailureOfATest() throws Exception {
        builder.environment().put("HEDDLE_POSTGRES", out.toString());
        assertSays(heddle(2, "test Mistaken --executions 1", VERSION_2), "HEDDLE_POSTGRES");
    }

    @Test
    void aTestOverTheLimitIsNoLivelockIfNothingCanConfirmThat() throws Exception {
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Dheddle.hangAfter=10s");
        assertSays(heddle(13, "test Heavy --executions 1", VERSION_2), "exceeds a Heddle limit");
    }
}
