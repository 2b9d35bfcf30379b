package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A separately compiled scenario runs on the Akka or Pekko from its classpath. */
@Tag("long")
class OwnLibraryTest {
    @TempDir
    private Path directory;

    @Test
    void theOldestAkkaOnTheOlderScala() throws IOException {
        String classPath = "target/test-classes:../bundles/akka/target/oldest/*";
        assertTrue(recorded("dev.heddle.canary.WhichAkka", classPath)
                .contains("got Akka 2.6.0 on Scala 2.12.10 #1"));
    }

    @Test
    void usesTheBundledAkkaByDefault() throws IOException {
        assertTrue(recorded("dev.heddle.canary.WhichAkka", "target/test-classes")
                .contains("got Akka 2.6.21 on Scala 2.13."));
    }

    /** Uses a scenario that covers many features, including typed actors. */
    @Test
    void allLibrariesGiveTheSameRecording() throws IOException {
        String scenario = "../bundles/akka/target/test-classes";
        Path newest = Path.of("../bundles/akka/target/newest");
        List<String> onBundled = new ArrayList<>(List.of(scenario));
        try (Stream<Path> jars = Files.list(newest)) {
            jars.map(Path::toString).filter(jar -> jar.matches(".*/akka-(actor-typed|slf4j)_.*")).sorted()
                    .forEach(onBundled::add);
        }
        String akka = torture(String.join(File.pathSeparator, onBundled));
        assertTrue(akka.length() > 100_000, "a recording of " + akka.length() + " characters");
        assertEquals(akka, torture(scenario + File.pathSeparator + newest + "/*"));
        for (String version : List.of("newest", "oldest")) {
            String build = "../bundles/pekko/target/";
            String pekko = torture(build + "test-classes" + File.pathSeparator + build + version + "/*");
            assertEquals(akka, pekko.replace("org.apache.pekko.", "akka."), version);
        }
    }

    private String torture(String classPath) throws IOException {
        return recorded("dev.heddle.scenarios.Torture", classPath, "--faults", "all");
    }

    /** Returns the trace of a few executions. */
    private String recorded(String scenario, String classPath, String... more) throws IOException {
        Path recording = directory.resolve("recording");
        List<String> arguments = new ArrayList<>(List.of("audit", scenario, "--classpath", classPath, "--executions",
                "10", "--seed", "1", "--record", recording.toString()));
        arguments.addAll(List.of(more));
        CliRun recorded = CliRun.distribution(arguments.toArray(String[]::new));
        assertEquals(ExitCode.OK, recorded.exit(), recorded.toString());
        return Files.readString(recording);
    }
}
