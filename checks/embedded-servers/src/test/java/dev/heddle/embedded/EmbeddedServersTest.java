package dev.heddle.embedded;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the ordinary tests of this module with the command line. */
class EmbeddedServersTest {
    @TempDir
    private Path out;

    @Test
    void zonkyStartsHeddlesPostgres() throws Exception {
        assertSays(heddle(13, "test *Zonky* --executions 5"), "5 unsupported, 4 passed",
                "replaced zonky's embedded PostgreSQL with PostgreSQL", "called setDataDirectoryCustomizer",
                "--locale=sv_SE", "called getProcess", "a port that is in use", "the data of an earlier server");
    }

    @Test
    void wireMockRunsInTheTestProcess() throws Exception {
        assertSays(heddle(0, "test WithWireMock --executions 20"), "4 passed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wireMock", "s3Proxy"})
    void theRecipeForAServerWorks(String recipe) throws Exception {
        heddle(0, "fuzz " + ServerRecipes.class.getName() + "#" + recipe + " --executions 3");
    }

    @Test
    void kafkaRunsInTheTestProcess() throws Exception {
        assertSays(heddle(0, "test With*Kafka* --executions 4"), "3 passed");
    }

    private String heddle(int exitCode, String arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-jar", "../../tools/cli/target/heddle.jar"));
        command.addAll(List.of(arguments.split(" ")));
        command.addAll(List.of("--seed", "1", "--jobs", "1", "--out", out.toString(), "--classpath",
                "target/classes" + File.pathSeparator + "target/lib/*"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        assertFalse(output.contains("has a thread that"), output);
        return output;
    }

    private static void assertSays(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "'" + part + "' is missing in\n" + output);
        }
    }
}
