package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ordinary tests of this module with the command line. */
class TestcontainersTest {
    private static final String VERSION_1 = "target/version-1/*";
    private static final String VERSION_2 = "target/version-2/*";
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

    private final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);

    @TempDir
    private Path out;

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
                VERSION_2 + File.pathSeparator + "../../services/kafka/target/heddle-kafka.jar");
        assertSays(output, REFUSALS);
        assertSays(output, "13 unsupported, 8 passed", "SASL or TLS",
                "replaced the image apache/kafka:3.8.0 with Kafka");
    }

    @Test
    void aTestThatSkipsItselfIsSkippedIfItsImageIsMissing() throws Exception {
        assertSays(heddle(13, "test Skips* --executions 2", VERSION_2),
                "3 unsupported, 1 passed, 7 skipped without Docker", "mongo:7");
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

    private String heddle(int exitCode, String arguments, String jars) throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-jar", "../../tools/cli/target/heddle.jar"));
        command.addAll(List.of(arguments.split(" ")));
        command.addAll(List.of("--seed", "1", "--jobs", "1", "--out", out.toString(), "--classpath",
                String.join(File.pathSeparator, "target/classes", "target/lib/*", jars)));
        Process process = builder.command(command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        return output;
    }

    private static void assertSays(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "'" + part + "' is missing in\n" + output);
        }
    }
}
