package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The effects of a killed process and of a power loss on files and connections. */
@ExtendWith(Rewritten.class)
@Tag("long")
class PowerLossTest {
    private static final String KILL = "at 1s crash n1";
    private static final String POWER_LOSS = KILL + " with power loss";
    private static final Path FILE = Path.of("/data/file");

    /** Returns all that the next process may find in the directory, after the first one has run a program. */
    private static Set<String> leftBy(String crash, Program first) {
        return transcripts(crash, first).stream().map(transcript -> transcript.replaceAll("n1 DISK .*\n", ""))
                .collect(Collectors.toSet());
    }

    private static Set<String> transcripts(String crash, Program first) {
        return new Simulation(() -> {
            if (SimulatedProcess.current().node().incarnation() == 1) {
                force(Files.createDirectories(FILE.getParent()));
                first.run();
                return;
            }
            List<String> files = new ArrayList<>();
            for (String name : new TreeSet<>(List.of(FILE.getParent().toFile().list()))) {
                // Each run of equal bytes is shown as one letter.
                files.add(name + "=" + Files.readString(FILE.resolveSibling(name)).replaceAll("(.)\\1*+", "$1"));
            }
            note(files);
        }).with(crash, "at 200s recover n1").distinctTranscripts(80);
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    @Test
    void aKilledProcessLosesNothing() {
        assertEquals(Set.of("[file=a]"), leftBy(KILL, () -> Files.writeString(FILE, "a")));
    }

    @Test
    void aFileThatWasNotForcedMayBeEmptyOrMissing() {
        assertEquals(Set.of("[]", "[file=]", "[file=a]"), leftBy(POWER_LOSS, () -> Files.writeString(FILE, "a")));
    }

    @Test
    void forcedAndOldFilesStay() {
        assertEquals(Set.of("[file=a]"), leftBy(POWER_LOSS, () -> force(Files.writeString(FILE, "a"))));
        assertEquals(Set.of("[file=a]"),
                leftBy(POWER_LOSS, () -> Files.writeString(FILE, "a", CREATE, StandardOpenOption.DSYNC)));
        assertEquals(Set.of("[file=a]"),
                leftBy("at 100s crash n1 with power loss", () -> Files.writeString(FILE, "a")));
    }

    @Test
    void anAppendIsTornAtASector() {
        assertEquals(Set.of("[file=a]", "[file=ab]", "[file=abc]"), leftBy(POWER_LOSS, () -> {
            force(Files.writeString(FILE, "a".repeat(512)));
            Files.writeString(FILE, "b".repeat(512) + "c".repeat(512), StandardOpenOption.APPEND);
        }));
    }

    @Test
    void overwrittenSectorsSurviveInAnyOrder() {
        assertEquals(Set.of("[file=a]", "[file=ab]", "[file=ba]", "[file=b]"), leftBy(POWER_LOSS, () -> {
            force(Files.writeString(FILE, "a".repeat(1024)));
            Files.writeString(FILE, "b".repeat(1024), WRITE);
        }));
    }

    @Test
    void aRenameNeedsItsDirectoryForced() {
        Program replace = () -> {
            force(Files.writeString(FILE, "a"));
            force(Files.writeString(FILE.resolveSibling("next"), "b"));
            Files.move(FILE.resolveSibling("next"), FILE, StandardCopyOption.ATOMIC_MOVE);
        };
        assertEquals(Set.of("[file=a, next=b]", "[file=b]"), leftBy(POWER_LOSS, replace));
        assertEquals(Set.of("[file=b]"), leftBy(POWER_LOSS, () -> {
            replace.run();
            force(FILE.getParent());
        }));
    }

    @Test
    void theLogNamesEachFileThatHasLostSomething() {
        assertEquals(Set.of("[file=a]", "n1 DISK /data/file lost its creation\n[]",
                "n1 DISK /data/file lost unsynced writes (size 0 instead of 1)\n[file=]"),
                transcripts(POWER_LOSS, () -> Files.writeString(FILE, "a")));
        assertEquals(Set.of("[file=b]", "n1 DISK /data/file lost unsynced writes\n[file=a]"),
                transcripts(POWER_LOSS, () -> {
                    force(Files.writeString(FILE, "a"));
                    Files.writeString(FILE, "b", WRITE);
                }));
        assertEquals(Set.of("[]", "n1 DISK /data/file lost its deletion\n[file=a]"), transcripts(POWER_LOSS, () -> {
            force(Files.writeString(FILE, "a"));
            Files.delete(FILE);
        }));
    }

    @Test
    void theLogHasTheNameThatAFileHasAfterTheCrash() {
        String writes = "unsynced writes (size 0 instead of 1)";
        assertEquals(Set.of("[file=a]", "n1 DISK /data/file lost " + writes + "\n[file=]",
                "n1 DISK /data/next lost its rename to /data/file\n[next=a]",
                "n1 DISK /data/next lost its rename to /data/file and " + writes + "\n[next=]"),
                transcripts(POWER_LOSS, () -> {
                    force(Files.createFile(FILE.resolveSibling("next")));
                    Files.move(Files.writeString(FILE.resolveSibling("next"), "a"), FILE);
                }));
    }

    @Test
    void theLogLeavesOutTheWorkingDirectory() {
        assertEquals(Set.of("", "n1 DISK file lost its creation"),
                new Simulation(() -> Files.createFile(Path.of("file"))).with(POWER_LOSS).distinctTranscripts(20));
    }

    @Test
    void aMappedBufferKeepsWhatWasForced() {
        assertEquals(Set.of("[file=a]", "[file=b]"), leftBy(POWER_LOSS, () -> {
            MappedByteBuffer mapped =
                    FileChannel.open(FILE, CREATE, READ, WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 1);
            mapped.put(0, (byte) 'a');
            mapped.force();
            mapped.put(0, (byte) 'b');
        }));
    }

    /** Returns the mapping of a synced file with three pages of the letter a. */
    private static MappedByteBuffer mapThreePages() throws IOException {
        force(Files.writeString(FILE, "a".repeat(3 * 4096)));
        try (FileChannel channel = FileChannel.open(FILE, READ, WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
        }
    }

    @Test
    void forcingAMappedRangeSyncsOnlyItsPages() {
        assertEquals(Set.of("[file=acad]", "[file=bacad]", "[file=aca]", "[file=baca]"), leftBy(POWER_LOSS, () -> {
            MappedByteBuffer mapped = mapThreePages();
            mapped.put(0, (byte) 'b').put(5000, (byte) 'c').put(3 * 4096 - 1, (byte) 'd');
            mapped.slice(4000, 1000).force(96, 1);
        }));
    }

    @Test
    void aForcedRangeCanEndInAnotherPage() {
        assertEquals(Set.of("[file=baca]"), leftBy(POWER_LOSS, () -> {
            MappedByteBuffer mapped = mapThreePages();
            mapped.put(0, (byte) 'b').put(5000, (byte) 'c');
            mapped.force(4095, 2);
        }));
    }

    @Test
    void forcingAMappingLeavesOtherWritesToALaterSync() {
        Program writeBesideMapping = () -> {
            force(Files.writeString(FILE, "a".repeat(2 * 4096)));
            try (FileChannel channel = FileChannel.open(FILE, READ, WRITE)) {
                channel.write(ByteBuffer.wrap(new byte[] {'b'}), 0);
                channel.map(FileChannel.MapMode.READ_ONLY, 4096, 4096).force();
            }
        };
        assertEquals(Set.of("[file=a]", "[file=ba]"), leftBy(POWER_LOSS, writeBesideMapping));
        assertEquals(Set.of("[file=ba]"), leftBy(POWER_LOSS, () -> {
            writeBesideMapping.run();
            force(FILE);
        }));
    }

    @Test
    void forcingAMappedRangeSyncsTheSizeOfItsFile() {
        assertEquals(Set.of("[file=a\0]"), leftBy(POWER_LOSS, () -> {
            try (FileChannel channel = FileChannel.open(FILE, CREATE, READ, WRITE)) {
                channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * 4096).put((byte) 'a');
                channel.map(FileChannel.MapMode.READ_WRITE, 0, 1).force();
            }
        }));
    }

    @Test
    void theMappingOfAKilledProcessReachesTheDisk() {
        assertEquals(Set.of("a"), new Simulation(() -> {
            int incarnation = SimulatedProcess.current().node().incarnation();
            if (incarnation == 1) {
                FileChannel.open(Path.of("mapped"), CREATE, READ, WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 1)
                        .put((byte) 'a');
            } else if (incarnation == 3) {
                note(Files.readString(Path.of("mapped")));
            }
        }).with(KILL, "at 2s recover n1", "at 100s crash n1 with power loss", "at 101s recover n1")
                .distinctTranscripts(20));
    }

    @Test
    void aCrashReleasesLocks() {
        assertEquals("true\ntrue", new Simulation(() -> note(FileChannel.open(Path.of("lock"), CREATE, WRITE).tryLock()
                .isValid())).with(KILL, "at 2s recover n1").transcript());
    }

    @Test
    void theDiskFailsOrIsFull() {
        Program write = () -> {
            Files.createDirectory(FILE.getParent());
            Thread.sleep(2_000);
            note(assertThrows(IOException.class, () -> Files.writeString(FILE, "a")).getMessage());
        };
        assertEquals("/data/file: Input/output error (injected by Heddle)",
                new Simulation(write).with("at 1s storage-error n1 write").transcript());
        assertEquals("/data/file: No space left on device (injected by Heddle)",
                new Simulation(write).with("at 1s storage-error n1 full").transcript());
    }

    // ---- connections ----

    private interface Client {
        void use(Socket socket) throws Exception;
    }

    /** Returns the transcript of n2, which uses a connection to n1 and then waits for bytes. */
    private static String client(Client client, String... schedule) {
        return new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                new ServerSocket(80).accept();
                return;
            }
            Thread.sleep(100);
            try (Socket socket = new Socket("n1", 80)) {
                client.use(socket);
                socket.getInputStream().read();
            } catch (SocketException e) {
                noteTime("failed");
            }
        }).with(schedule).transcript();
    }

    private static void writeLater(Socket socket) throws Exception {
        Thread.sleep(2_000);
        socket.getOutputStream().write(1);
    }

    @Test
    void aKilledProcessResetsItsConnections() {
        assertEquals("failed at 1s", client(socket -> {}, KILL));
    }

    @Test
    void aCloseWhileTheCrashUnwindsAThreadDoesNotPreventTheReset() {
        String transcript = new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                waitInStreamThatCloses(new ServerSocket(80).accept());
                return;
            }
            Thread.sleep(100);
            try (Socket socket = new Socket("n1", 80)) {
                assertThrows(SocketException.class, () -> socket.getInputStream().read());
                noteTime("failed");
            }
        }).with(KILL).transcript();
        assertEquals("failed at 1s", transcript);
    }

    /** The JDK's handlers are not rewritten, so {@code flatMap} closes its stream even if the thread is terminated. */
    private static void waitInStreamThatCloses(Socket socket) {
        Stream<Socket> closing = Stream.of(socket).onClose(() -> {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        Stream.of(closing).flatMap(inner -> inner).forEach(open -> LockSupport.park());
    }

    @Test
    void aLossOfPowerIsSilent() {
        assertEquals("", client(socket -> {}, POWER_LOSS, "at 10s recover n1"));
    }

    @Test
    void newBytesAreAnsweredWithAResetOnceTheMachineIsBack() {
        assertEquals("failed at 17s", client(PowerLossTest::writeLater, POWER_LOSS, "at 10s recover n1"));
    }

    @Test
    void keepAliveNoticesTheSilence() {
        assertEquals("failed at 81s", client(socket -> {
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 60);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 10);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 2);
        }, POWER_LOSS));
    }

    /** The number of a file seeds the way in which it is torn. */
    @Test
    void theNumberOfARealFileDoesNotDependOnEarlierLookups() {
        Program showNumber = () -> note(Files.getAttribute(Path.of("pom.xml"), "unix:ino"));

        assertEquals(Simulation.transcript(showNumber), Simulation.transcript(() -> {
            Files.size(Path.of("src"));
            showNumber.run();
        }));
    }

    @Test
    void aClientWhoseAnswerIsLostWithThePowerAsksAgain() {
        String transcript = new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                new ServerSocket(9000);
                Thread.sleep(300_000);
            } else {
                Thread.sleep(500);
                new Socket("n1", 9000).close();
                note("connected");
            }
        }).with("at 0.1s cut n1 -> n2", POWER_LOSS, "at 40s heal n1 -> n2", "at 50s recover n1").transcript();
        assertEquals("connected", transcript);
    }
}
