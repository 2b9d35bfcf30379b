package dev.heddle.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmFlagsTest {
    @ParameterizedTest
    @CsvSource({"replay a.schedule, SHORT_RUN", "merge shards, SHORT_RUN", "fuzz raft, LONG_RUN",
        "fuzz raft --time=5s, SHORT_RUN", "fuzz raft --executions 200, SHORT_RUN", "fuzz raft --time, LONG_RUN",
        "fuzz Shop --classpath a:akka-http_2.13-10.2.10.jar, SHORT_RUN", "fuzz cluster --time 1h, LONG_RUN",
        "fuzz cluster --time 30s, SHORT_RUN", "fuzz cluster --executions 20, SHORT_RUN", "fuzz cluster, LONG_RUN",
        "fuzz Shop --time 5m --classpath akka-http_2.13-10.2.10.jar:akka-remote_2.13-2.6.21.jar, LONG_RUN",
        "fuzz raft --executions 20000, LONG_RUN", "fuzz raft --bug raft-45, SHORT_RUN",
        "fuzz raft --bug raft-45 --keep-going, LONG_RUN", "minimize a.schedule, LONG_RUN",
        "minimize a.schedule --classpath postgresql-42.7.4.jar, SHORT_RUN",
        "test --time 1h, LONG_RUN", "test --executions 5000, LONG_RUN",
        "test, SHORT_RUN", "test --executions 1, SHORT_RUN", "test --schedule a.schedule, SHORT_RUN"})
    void onlyALongRunGetsTheOptimizingCompiler(String command, JvmFlags expected) {
        assertEquals(expected, JvmFlags.ofCommand(List.of(command.split(" "))));
    }

    @ParameterizedTest
    @CsvSource({"1, SHORT_RUN", "3, LONG_RUN"})
    void aScenarioFileTellsHowManyProcessesItHas(int count, JvmFlags expected, @TempDir Path project)
            throws IOException {
        Path file = Files.createDirectories(project.resolve("src/heddle")).resolve("Shop.java");
        Files.writeString(file, "var nodes = Scenario.nodes(" + count + ", i -> process(i));");
        assertEquals(expected, JvmFlags.ofCommand(List.of("fuzz", file.toString())));
    }

    @Test
    void theUserMayChooseTheCollector() {
        String own = "-XX:+UseParallelGC";
        assertTrue(JvmFlags.LONG_RUN.before(List.of("-Xmx2g"), Map.of()).contains(own));
        assertFalse(JvmFlags.LONG_RUN.before(List.of("-XX:+UseG1GC"), Map.of()).contains(own));
        assertFalse(JvmFlags.LONG_RUN.before(List.of(), Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseZGC")).contains(own));
    }
}
