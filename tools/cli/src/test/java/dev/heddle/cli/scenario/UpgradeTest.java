package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cases.TwoVersions;
import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolling upgrades between two classpaths, each of which has its own copy of Akka. */
@Tag("long")
@Tag("slow")
class UpgradeTest {
    private static final String AKKA = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*(typesafe|scala-lang|agrona|reactive-streams|slf4j-api).*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));
    private static final Path OLD = Path.of(TwoVersions.OLD_RELEASE);

    @TempDir
    private Path out;

    @BeforeAll
    static void compileTheOldRelease() throws IOException {
        Path source = Files.writeString(Files.createDirectories(OLD).resolve("QuoteRelease.java"), """
                package dev.heddle.cases;
                import java.nio.ByteBuffer;
                class QuoteRelease {
                    record Receipt(int number) {}
                    static Receipt receipt(int number) { return new Receipt(number); }
                    static byte[] write(int number) { return ByteBuffer.allocate(4).putInt(number).array(); }
                    static int read(byte[] bytes) { return ByteBuffer.wrap(bytes).getInt(); }
                }
                """);
        assertEquals(0, ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", "17", "-proc:none", "-d", OLD.toString(), source.toString()));
    }

    private static CliRun run(String command, String... more) {
        return CliRun.withTestClasses(Stream.of(command.split(" "), more,
                new String[] {"--seed", "1", "--classpath", AKKA})
                .flatMap(Stream::of).toArray(String[]::new));
    }

    /** Returns the output of a short search, on one line. */
    private String fuzz(String scenarioAndOptions, int exit) {
        CliRun run = run("fuzz dev.heddle.cases.TwoVersions#" + scenarioAndOptions
                + " --jobs 1 --executions 3 --no-minimize", "--out", out.toString());
        assertEquals(exit, run.exit(), run.toString());
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource({"wire, the message", "journal, event 1 of archive"})
    void bytesThatTheNewVersionCannotReadAreFound(String scenario, String what) {
        String text = fuzz(scenario + " --bug strict", ExitCode.VIOLATION);
        assertTrue(text.contains("the new version, which cannot deserialize " + what + " from the old version"), text);
    }

    @ParameterizedTest
    @CsvSource({"besideServer", "journal"})
    void aCompatibleUpgradeIsCompletedInSilence(String scenario) {
        String text = fuzz(scenario, ExitCode.OK);
        assertTrue(text.contains("; upgrade in "), text);
        assertTrue(text.contains("rollouts that replace the next node after less than 20 s"), text);
        assertFalse(text.matches(".*no (node was upgraded|upgrade reached|command was sent).*"), text);
    }

    @Test
    void aPassWithoutAnUpgradeSaysSo() {
        String text = fuzz("journal --bug strict --faults none", ExitCode.OK);
        assertTrue(text.contains("no node was upgraded"), text);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "' --weights roll-back=0', false"})
    void someExecutionsRollBackUnlessThatIsSwitchedOff(String options, boolean rollsBack) throws IOException {
        Path recording = out.resolve("recording");
        CliRun run = run("audit dev.heddle.cases.TwoVersions#journal --executions 10" + options,
                "--record", recording.toString());
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals(rollsBack, Files.readString(recording).contains("roll-back a"));
    }

    @ParameterizedTest
    @CsvSource({"readsActor, reads the Archive on a", "readsChangedAnswer, reads a reply of type Receipt",
        "sendsChangedCommand, does not match the classes of the old version"})
    void anObjectThatCannotBeCopiedEndsTheSearch(String scenario, String message) {
        String text = fuzz(scenario, ExitCode.USAGE);
        assertTrue(text.contains(message), text);
    }

    @Test
    void aPassWithRealRemotingSaysThatUnreadableMessagesAreNotNoticed() {
        String text = fuzz("journal --target-option remoting=real", ExitCode.OK);
        assertTrue(text.contains("real remoting only logs and drops them"), text);
    }

    @Test
    void aJournalThatKeepsObjectsIsRefused() {
        String text = fuzz("keptObjects", ExitCode.UNSUPPORTED);
        assertTrue(text.contains("test-serialization = on"), text);
    }
}
