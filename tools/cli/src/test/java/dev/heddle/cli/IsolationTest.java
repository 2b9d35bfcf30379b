package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program without actors runs without an actor library, although the command line has one on its classpath. */
@Tag("long")
class IsolationTest {
    @TempDir
    private Path directory;

    @Test
    void aScenarioOfProcessesLoadsNeitherAkkaNorScala() throws IOException {
        assertLoadsNoActorLibrary("fuzz", "dev.heddle.cases.PlainProcesses");
    }

    @Test
    void aTestLoadsNeitherAkkaNorScala() throws IOException {
        assertLoadsNoActorLibrary("test", "dev.heddle.cases.OwnFutures#sound", "--classpath", TestCommandTest.JUNIT);
    }

    private void assertLoadsNoActorLibrary(String... command) throws IOException {
        Path log = directory.resolve("classes.log");
        Stream<String> options = Stream.of("--classpath", classesOf(command[1]).toString(), "--seed", "1",
                "--executions", "10", "--out", directory.resolve("runs").toString());

        FreshJvm.Result run = new FreshJvm(Main.class.getName()).run(List.of("-Xlog:class+load:file=" + log + ":none"),
                Stream.concat(Stream.of(command), options).toList());

        assertEquals(ExitCode.OK, run.exit(), run.text());
        List<String> loaded = Files.readAllLines(log);
        assertTrue(loaded.stream().anyMatch(name -> name.startsWith("dev.heddle.cases.")));
        assertEquals(List.of(),
                loaded.stream().filter(name -> name.matches("(akka|org\\.apache\\.pekko|scala)\\..*")).toList());
    }

    /** Copies a case to a directory of its own, because other test classes use Akka. */
    private Path classesOf(String name) throws IOException {
        Path classes = directory.resolve("classes");
        Path cases = Files.createDirectories(classes.resolve("dev/heddle/cases"));
        String glob = name.replaceAll(".*\\.|#.*", "") + "*.class";
        try (var files = Files.newDirectoryStream(Path.of("target/test-classes/dev/heddle/cases"), glob)) {
            for (Path file : files) {
                Files.copy(file, cases.resolve(file.getFileName()));
            }
        }
        return classes;
    }
}
