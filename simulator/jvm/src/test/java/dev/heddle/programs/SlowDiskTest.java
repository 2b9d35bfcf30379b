package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A slow disk blocks the threads that sync, and no others. */
@ExtendWith(Rewritten.class)
class SlowDiskTest {
    private static final String SLOW_UNTIL_11S = "at 1s slow-disk n1 10s";
    private static final Path FILE = Path.of("file");

    private interface FileProgram {
        void use(FileChannel file) throws Exception;
    }

    /** Returns a simulation whose first process runs a program two seconds after its start, while the disk is slow. */
    private static Simulation slow(FileProgram program) {
        return new Simulation(() -> {
            try (FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE)) {
                file.force(true);
                if (SimulatedProcess.current().node().incarnation() > 1) {
                    noteTime("synced " + file.size() + " bytes");
                    return;
                }
                Thread.sleep(2_000);
                program.use(file);
            }
        }).with(SLOW_UNTIL_11S);
    }

    private static void sync(FileChannel file) throws Exception {
        file.force(false);
        noteTime("synced");
    }

    @Test
    void otherThreadsRunAndWriteWhileASyncWaits() {
        assertEquals("RUNNABLE at 3s\nsynced at 11s\nsynced at 11s", slow(file -> {
            Thread syncing = start("syncing", () -> sync(file));
            Thread.sleep(1_000);
            file.write(ByteBuffer.allocate(1));
            noteTime(syncing.getState());
            syncing.join();
            sync(file);
        }).transcript());
    }

    @Test
    void eachWayToSyncWaits() {
        List<FileProgram> ways = List.of(
                file -> file.map(FileChannel.MapMode.READ_WRITE, 0, 1).force(),
                file -> {
                    try (Arena arena = Arena.ofConfined()) {
                        file.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena).force();
                    }
                },
                _ -> {
                    try (FileOutputStream out = new FileOutputStream("other")) {
                        out.getFD().sync();
                    }
                },
                _ -> {
                    try (RandomAccessFile synchronous = new RandomAccessFile("other", "rwd")) {
                        synchronous.write(1);
                    }
                },
                _ -> {
                    try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(FILE, WRITE)) {
                        channel.force(true);
                    }
                },
                _ -> Files.writeString(FILE, "a", DSYNC));
        for (FileProgram way : ways) {
            assertEquals("done at 11s", slow(file -> {
                way.use(file);
                noteTime("done");
            }).transcript(), "way " + ways.indexOf(way));
        }
    }

    @Test
    void twoThreadsCanWaitToWriteToOneSynchronousChannel() {
        assertEquals("2 at 11s", slow(_ -> {
            try (FileChannel synchronous = FileChannel.open(FILE, WRITE, DSYNC)) {
                Thread other = start("other", () -> synchronous.write(ByteBuffer.allocate(1)));
                synchronous.write(ByteBuffer.allocate(1));
                other.join();
                noteTime(synchronous.size());
            }
        }).transcript());
    }

    @Test
    void anInterruptTakesEffectOnlyAfterTheWait() {
        assertEquals("closed at 11s", slow(file -> {
            Thread syncing = start("syncing", () -> {
                assertThrows(ClosedByInterruptException.class, () -> file.force(true));
                noteTime("closed");
            });
            Thread.sleep(1_000);
            syncing.interrupt();
            syncing.join();
        }).transcript());
    }

    @Test
    void aChannelCanBeClosedWhileASyncWaits() {
        assertEquals("closed at 3s", slow(file -> {
            start("syncing", () -> assertThrows(ClosedChannelException.class, () -> file.force(true)));
            Thread.sleep(1_000);
            file.close();
            noteTime("closed");
        }).transcript());
    }

    @Test
    void aSecondFaultExtendsTheWait() {
        assertEquals("synced at 25s", slow(SlowDiskTest::sync).with("at 5s slow-disk n1 20s").transcript());
    }

    @Test
    void theRecoveryPhaseEndsTheWait() {
        assertEquals("synced at 5s", slow(SlowDiskTest::sync).with("at 5s recovery-phase 595s").transcript());
    }

    @Test
    void aPowerLossDuringTheWaitCanLoseTheDataAndTheDiskStaysSlow() {
        assertEquals(Set.of("synced 1 bytes at 11s",
                "n1 DISK file lost unsynced writes (size 0 instead of 1)\nsynced 0 bytes at 11s"), slow(file -> {
                    file.write(ByteBuffer.allocate(1));
                    sync(file);
                }).with("at 5s crash n1 with power loss", "at 6s recover n1").distinctTranscripts(80));
    }

    @Test
    void aWaitIsOneStallOfItsNode() {
        assertEquals("1 true", slow(file -> {
            Thread other = start("other", () -> file.force(true));
            file.force(true);
            other.join();
            var node = SimulatedProcess.current().node();
            note(node.stalls().size() + " " + node.wasPaused());
        }).transcript());
    }
}
