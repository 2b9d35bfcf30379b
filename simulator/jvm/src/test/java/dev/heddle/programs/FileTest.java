package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Programs for files have the same results in memory as on the real machine, and leave that machine as it is. */
@ExtendWith(Rewritten.class)
class FileTest {
    private interface FileProgram {
        Object runIn(Path directory) throws Exception;
    }

    /** Runs a program in a directory that has the real file {@code old}: first simulated, and then for real. */
    private static void assertSameOnBoth(Path parent, FileProgram program) throws Exception {
        Path directory = Files.createTempDirectory(parent, "both").toRealPath();
        Files.writeString(directory.resolve("old"), "real");
        String simulated = transcript(() -> note(String.valueOf(program.runIn(directory)).replace('\n', '|')));
        assertEquals(List.of("old"), List.of(directory.toFile().list()));
        assertEquals("real", Files.readString(directory.resolve("old")));
        assertEquals(String.valueOf(program.runIn(directory)).replace('\n', '|'), simulated);
    }

    @Test
    @Tag("long")
    @Tag("linux")
    void randomOperations(@TempDir Path parent) throws Exception {
        for (long seed = 1; seed <= 40; seed++) {
            long own = seed;
            Path directory = Files.createDirectory(parent.resolve("seed" + seed)).toRealPath();
            Files.writeString(directory.resolve("old"), "real");
            List<String> simulated = new ArrayList<>();
            new Simulation(() -> simulated.addAll(new RandomFileOperations(directory, own).run(300).lines().toList()))
                    .transcripts(1);
            assertEquals(List.of("old"), List.of(directory.toFile().list()));
            assertIterableEquals(new RandomFileOperations(directory, own).run(300).lines().toList(), simulated,
                    "seed " + seed);
        }
    }

    @Test
    void temporaryFilesAndPermissions(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, directory -> {
            Path file = Files.createTempFile(directory, "a", null);
            File other = File.createTempFile("other", null, directory.toFile());
            return List.of(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)), other.isFile(),
                    other.setExecutable(true), other.canExecute(), Files.getOwner(file).getName(),
                    Files.getFileStore(file).getUsableSpace() > 0);
        });
    }

    @Test
    void archives(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, directory -> {
            Path jar = directory.resolve("new.jar");
            try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
                Files.copy(directory.resolve("old"), zip.getPath("entry"));
            }
            try (ZipFile zip = new ZipFile(jar.toFile());
                    InputStream in = URI.create("jar:" + jar.toUri() + "!/entry").toURL().openStream()) {
                return zip.getEntry("entry").getSize() + new String(in.readAllBytes());
            }
        });
    }

    @Test
    void timesAreSetAndCopied(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, directory -> {
            Path file = Files.createFile(directory.resolve("file"));
            Path link = Files.createSymbolicLink(directory.resolve("link"), file);
            FileTime created = FileTime.fromMillis(1_000);
            Files.getFileAttributeView(file, BasicFileAttributeView.class)
                    .setTimes(FileTime.fromMillis(2_000), null, created);
            Files.getFileAttributeView(link, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                    .setTimes(FileTime.fromMillis(3_000), FileTime.fromMillis(3_000), created);
            Path copy = Files.copy(file, directory.resolve("copy"), COPY_ATTRIBUTES);
            return List.of(Files.getLastModifiedTime(file), Files.getLastModifiedTime(link, NOFOLLOW_LINKS),
                    Files.getLastModifiedTime(copy));
        });
    }

    @Test
    void aMachineHasOneDisk() {
        assertEquals("/ (/dev/sda1)\n/ (/dev/sda1)", transcript(() -> {
            note(Files.getFileStore(Files.createFile(Path.of("only-simulated"))));
            FileSystems.getDefault().getFileStores().forEach(Simulation::note);
        }));
    }

    @Test
    void theFilesOfOtherProgramsAreNotListed(@TempDir Path ofAnotherProgram) {
        assertEquals("[]\n[]", transcript(() -> {
            note(List.of(ofAnotherProgram.getParent().toFile().list()));
            note(List.of(new File("/tmp").list()));
        }));
    }

    @Test
    void theNameSettingsAreTheSameOnAllMachines() {
        assertEquals("[127.0.0.1 localhost]\n[nameserver 10.0.255.53]", transcript(() -> {
            note(Files.readAllLines(Path.of("/etc/hosts")));
            note(Files.readAllLines(Path.of("/etc/resolv.conf")));
        }));
    }

    /** On macOS, the JDK polls for changes, and reports them in another order. */
    @Test
    @Tag("linux")
    void watchers(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, directory -> {
            List<String> events = new ArrayList<>();
            try (WatchService service = directory.getFileSystem().newWatchService()) {
                directory.register(service, ENTRY_CREATE, ENTRY_DELETE);
                Thread mover = start("mover", () -> Files.move(directory.resolve("old"), directory.resolve("new")));
                while (events.size() < 2) {
                    WatchKey key = service.take();
                    key.pollEvents().forEach(event -> events.add(event.kind() + " " + event.context()));
                    key.reset();
                }
                mover.join();
            }
            return events;
        });
    }

    @Test
    void callsByReflectionAndThroughHandles(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, directory -> {
            try (RandomAccessFile file = new RandomAccessFile(directory.resolve("old").toFile(), "rw")) {
                RandomAccessFile.class.getMethod("setLength", long.class).invoke(file, 2L);
                return MethodHandleProxies.asInterfaceInstance(Callable.class, MethodHandles.publicLookup()
                        .bind(file, "length", MethodType.methodType(long.class))).call();
            }
        });
    }

    @Test
    void aNewFileHasTheSimulatedTime() {
        assertEquals("0 5000", transcript(() -> {
            Path file = Files.writeString(Path.of("lease"), "mine");
            long age = System.currentTimeMillis() - Files.getLastModifiedTime(file).toMillis();
            Thread.sleep(5_000);
            note(age + " " + (System.currentTimeMillis() - file.toFile().lastModified()));
        }));
    }

    @Test
    void theOrderOfAListingFollowsFromTheSeed() {
        Simulation listing = new Simulation(() -> {
            for (String name : List.of("a", "b", "c")) {
                Files.createDirectories(Path.of("/data", name));
            }
            note(List.of(new File("/data").list()));
        });
        assertEquals(6, listing.distinctTranscripts(60).size());
        assertEquals(listing.transcripts(7), listing.transcripts(7));
    }

    @Test
    void aFileWithoutPermissionCannotBeWritten() {
        assertEquals("settings (Permission denied)", transcript(() -> {
            assertTrue(Files.createFile(Path.of("settings")).toFile().setReadOnly());
            note(assertThrows(FileNotFoundException.class, () -> new FileOutputStream("settings")).getMessage());
        }));
    }

    @Test
    void theAttributesOfARealJarStay(@TempDir Path directory) throws IOException {
        Path jar = Files.writeString(directory.resolve("library.jar"), "real");
        FileTime real = Files.getLastModifiedTime(jar);
        assertEquals("1000",
                transcript(() -> note(
                        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000)).toFile().lastModified())));
        assertEquals(real, Files.getLastModifiedTime(jar));
    }

    private static final class Upload {
        private final File file;

        Upload(File file) {
            this.file = file;
        }

        @Override
        @SuppressWarnings({"deprecation", "removal"})
        protected void finalize() {
            file.delete();
        }
    }

    @Test
    void aFinalizerDeletesNoRealFile(@TempDir Path directory) throws IOException {
        File file = Files.createFile(directory.resolve("upload")).toFile();
        new Upload(file).finalize();
        assertTrue(file.exists());
    }

    @Test
    void aThreadThatWaitsForChangesEndsWithItsProcess() {
        assertEquals("",
                new Simulation(() -> FileSystems.getDefault().newWatchService().take()).with("at 1s crash n1")
                        .transcript());
    }
}
