package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests that start the command line. */
abstract class ContainerCheck {
    static final String VERSION_1 = "target/version-1/*";
    static final String VERSION_2 = "target/version-2/*";

    final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);

    @TempDir
    Path out;

    String heddle(int exitCode, String arguments, String jars) throws Exception {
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

    static void assertSays(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "'" + part + "' is missing in\n" + output);
        }
    }
}
