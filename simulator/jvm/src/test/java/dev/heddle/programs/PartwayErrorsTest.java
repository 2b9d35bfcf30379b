package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Writes that store a prefix of their bytes, and syncs that drop their pages. */
@ExtendWith(Rewritten.class)
class PartwayErrorsTest {
    private static final Path FILE = Path.of("file");

    private interface FileProgram {
        void use(FileChannel file) throws Exception;
    }

    /**
     * Runs a program on a synced file with 700 times the letter a, after an error has been injected. Returns its notes,
     * followed by the file's contents after a power loss.
     */
    private static String run(String error, FileProgram program) {
        return new Simulation(() -> {
            if (SimulatedProcess.current().node().incarnation() > 1) {
                note(contents());
                return;
            }
            try (FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE)) {
                file.write(bytes('a', 700));
                file.force(true);
                Thread.sleep(2_000);
                program.use(file);
                file.force(true);
            }
        }).with("at 1s storage-error n1 " + error, "at 100s crash n1 with power loss", "at 101s recover n1")
                .transcript().replace('\n', '|');
    }

    private static ByteBuffer bytes(char letter, int count) {
        return ByteBuffer.wrap(String.valueOf(letter).repeat(count).getBytes(US_ASCII));
    }

    /** Returns each run of equal bytes as its letter and its length. A dot stands for zero. */
    private static String contents() throws IOException {
        return Pattern.compile("(.)\\1*+").matcher(Files.readString(FILE).replace('\0', '.'))
                .replaceAll(run -> run.group(1) + run.group().length());
    }

    private static void noteFailure(Simulation.Program operation) {
        note(assertThrows(IOException.class, operation::run).getMessage().replace(" (injected by Heddle)", ""));
    }

    @Test
    void aChannelReturnsAShortCountAndThenFailsOnce() {
        FileProgram append = file -> {
            ByteBuffer record = bytes('b', 2000);
            note(file.write(record));
            noteFailure(() -> file.write(record));
            file.write(bytes('c', 1));
        };
        assertEquals("1348|Input/output error|a700b1348c1", run("write partway", append));
        assertEquals("324|No space left on device|a700b324c1", run("full partway", append));
    }

    @Test
    void aStreamThrowsAndLeavesThePrefix() {
        assertEquals("Input/output error|a700b1348", run("write partway", _ -> {
            try (OutputStream out = new FileOutputStream(FILE.toFile(), true)) {
                noteFailure(() -> out.write(bytes('b', 2000).array()));
            }
        }));
    }

    @Test
    void aCopyIsNotCutShortSilently() {
        assertEquals("a700", run("write #2 partway",
                _ -> assertThrows(IOException.class, () -> Files.copy(FILE, Path.of("copy")))));
    }

    @Test
    void aPlainErrorStoresNothing() {
        FileProgram append = file -> noteFailure(() -> file.write(bytes('b', 2000)));
        assertEquals("Input/output error|a700", run("write", append));
        assertEquals("No space left on device|a700", run("full", append));
    }

    @Test
    void aWriteWithinOneSectorIsAtomic() {
        assertEquals("Input/output error|a700",
                run("write partway", file -> noteFailure(() -> file.write(bytes('b', 324)))));
    }

    @Test
    void aFullDiskAcceptsWritesUntilTheLastSectorIsFilled() {
        assertEquals("324|No space left on device|a700b324", run("full partway", file -> {
            note(file.write(bytes('b', 324)));
            noteFailure(() -> file.write(bytes('c', 1)));
        }));
    }

    @Test
    void aProgramThatUndoesAShortWriteGetsNoError() {
        assertEquals("a700c2000", run("write partway", file -> {
            file.write(bytes('b', 2000));
            file.truncate(700).write(bytes('c', 2000));
        }));
    }

    @Test
    void aSyncThatIsRetriedSavesTheDataOnlyAfterAPlainError() {
        FileProgram retry = file -> {
            file.write(bytes('b', 1), 0);
            file.write(bytes('c', 100));
            noteFailure(() -> file.force(true));
            file.force(true);
        };
        assertEquals("Input/output error|a700.100", run("write #3 partway", retry));
        assertEquals("Input/output error|b1a699c100", run("write #3", retry));
    }

    @Test
    void dataThatIsWrittenAgainAfterAFailedSyncIsSaved() {
        assertEquals("Input/output error|a700b100", run("write #2 partway", file -> {
            file.write(bytes('b', 100), 700);
            noteFailure(() -> file.force(true));
            file.write(bytes('b', 100), 700);
        }));
    }

    @Test
    void aFailedSyncDoesNotBringBackTruncatedBytes() {
        assertEquals("Input/output error|a100.201", run("write #3 partway", file -> {
            file.truncate(100).write(bytes('b', 1), 300);
            noteFailure(() -> file.force(true));
        }));
    }

    @Test
    void aFailedSyncSparesDataThatIsOlderThanAMinute() {
        assertEquals("Input/output error|a700b1", run("write #2 partway", file -> {
            file.write(bytes('b', 1));
            Thread.sleep(61_000);
            noteFailure(() -> file.force(true));
        }));
    }

    @Test
    void eachFileThatWasOpenReportsTheDroppedPagesOnce() {
        assertEquals("Input/output error|Input/output error|a700.1", run("write #2 partway", file -> {
            try (FileChannel other = FileChannel.open(FILE, APPEND)) {
                other.write(bytes('b', 1));
                noteFailure(() -> file.force(true));
                noteFailure(() -> other.force(true));
                other.force(true);
            }
            try (FileChannel later = FileChannel.open(FILE, APPEND)) {
                later.force(true);
            }
        }));
    }

    @Test
    void aSynchronousWriteCanFailInItsSync() {
        assertEquals("Input/output error|a700.1", run("write #2 partway", file -> {
            try (FileChannel synchronous = FileChannel.open(FILE, APPEND, DSYNC)) {
                noteFailure(() -> synchronous.write(bytes('b', 1)));
            }
            assertThrows(IOException.class, () -> file.force(true));
        }));
    }

    @Test
    void aFailedForceOfAMappingDropsOnlyItsRange() {
        assertEquals("a700.3396c1", run("write #2 partway", file -> {
            MappedByteBuffer mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, 4097);
            mapped.put(0, (byte) 'b').put(4096, (byte) 'c');
            assertThrows(UncheckedIOException.class, () -> mapped.force(0, 1));
        }));
    }

    /** A program that writes beyond 1024 bytes, through a channel or a stream. */
    static final class Overflow {
        private Overflow() {}

        public static void main(String[] arguments) throws IOException {
            try (FileOutputStream out = new FileOutputStream(arguments[0])) {
                out.write(new byte[700]);
                System.out.print(overflow(out, arguments[1]));
            }
        }

        static String overflow(FileOutputStream out, String way) throws IOException {
            ByteBuffer record = ByteBuffer.allocate(2000);
            StringBuilder counts = new StringBuilder();
            try {
                if (way.equals("stream")) {
                    out.write(record.array());
                } else {
                    while (record.hasRemaining()) {
                        counts.append(out.getChannel().write(record)).append(' ');
                    }
                }
                return counts + "succeeds";
            } catch (IOException _) {
                return counts + "fails with " + out.getChannel().size() + " bytes";
            }
        }
    }

    /** A limit on the size of files makes Linux cut a write short as a full disk does, and harms no other process. */
    @Test
    @Tag("long")
    @Tag("linux")
    void linuxCutsAWriteShortInTheSameWay(@TempDir Path directory) throws Exception {
        assertSameOnLinux("channel", directory);
        assertSameOnLinux("stream", directory);
    }

    private static void assertSameOnLinux(String way, Path directory) throws Exception {
        String simulated = new Simulation(() -> {
            try (FileOutputStream out = new FileOutputStream("file")) {
                out.write(new byte[700]);
                Thread.sleep(2_000);
                note(Overflow.overflow(out, way));
            }
        }).with("at 1s storage-error n1 full partway").transcript();

        // POSIX counts the limit in blocks of 512 bytes.
        Path output = directory.resolve("output");
        Process real = new ProcessBuilder("sh", "-c", "ulimit -f 2 && exec \"$@\"", "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:-UsePerfData", "-cp",
                "target/test-classes", Overflow.class.getName(), directory.resolve("file").toString(), way)
                .redirectOutput(output.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try {
            assertTrue(real.waitFor(2, TimeUnit.MINUTES));
        } finally {
            real.destroyForcibly();
        }
        assertEquals(Files.readString(output), simulated);
    }
}
