package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.story;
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
        Object runIn(Path folder) throws Exception;
    }

    /** Runs a program in a folder that has the real file {@code old}: first simulated, and then for real. */
    private static void assertSameOnBoth(Path parent, FileProgram program) throws Exception {
        Path folder = Files.createTempDirectory(parent, "both").toRealPath();
        Files.writeString(folder.resolve("old"), "real");
        String simulated = story(() -> note(String.valueOf(program.runIn(folder)).replace('\n', '|')));
        assertEquals(List.of("old"), List.of(folder.toFile().list()));
        assertEquals("real", Files.readString(folder.resolve("old")));
        assertEquals(String.valueOf(program.runIn(folder)).replace('\n', '|'), simulated);
    }

    @Test
    @Tag("long")
    void randomOperations(@TempDir Path parent) throws Exception {
        for (long seed = 1; seed <= 40; seed++) {
            long own = seed;
            Path folder = Files.createDirectory(parent.resolve("seed" + seed)).toRealPath();
            Files.writeString(folder.resolve("old"), "real");
            List<String> simulated = new ArrayList<>();
            new Simulation(() -> simulated.addAll(new RandomFileOperations(folder, own).run(300).lines().toList()))
                    .stories(1);
            assertEquals(List.of("old"), List.of(folder.toFile().list()));
            assertIterableEquals(new RandomFileOperations(folder, own).run(300).lines().toList(), simulated,
                    "seed " + seed);
        }
    }

    @Test
    void temporaryFilesAndPermissions(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, folder -> {
            Path file = Files.createTempFile(folder, "a", null);
            File other = File.createTempFile("other", null, folder.toFile());
            return List.of(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)), other.isFile(),
                    other.setExecutable(true), other.canExecute(), Files.getOwner(file).getName(),
                    Files.getFileStore(file).getUsableSpace() > 0);
        });
    }

    @Test
    void archives(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, folder -> {
            Path jar = folder.resolve("new.jar");
            try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
                Files.copy(folder.resolve("old"), zip.getPath("entry"));
            }
            try (ZipFile zip = new ZipFile(jar.toFile());
                    InputStream in = URI.create("jar:" + jar.toUri() + "!/entry").toURL().openStream()) {
                return zip.getEntry("entry").getSize() + new String(in.readAllBytes());
            }
        });
    }

    @Test
    void watchers(@TempDir Path parent) throws Exception {
        assertSameOnBoth(parent, folder -> {
            List<String> events = new ArrayList<>();
            try (WatchService service = folder.getFileSystem().newWatchService()) {
                folder.register(service, ENTRY_CREATE, ENTRY_DELETE);
                Thread mover = start("mover", () -> Files.move(folder.resolve("old"), folder.resolve("new")));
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
        assertSameOnBoth(parent, folder -> {
            try (RandomAccessFile file = new RandomAccessFile(folder.resolve("old").toFile(), "rw")) {
                RandomAccessFile.class.getMethod("setLength", long.class).invoke(file, 2L);
                return MethodHandleProxies.asInterfaceInstance(Callable.class, MethodHandles.publicLookup()
                        .bind(file, "length", MethodType.methodType(long.class))).call();
            }
        });
    }

    @Test
    void aNewFileHasTheVirtualTime() {
        assertEquals("0 5000", story(() -> {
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
        assertEquals(6, listing.distinctStories(60).size());
        assertEquals(listing.stories(7), listing.stories(7));
    }

    @Test
    void aFileWithoutPermissionCannotBeWritten() {
        assertEquals("settings (Permission denied)", story(() -> {
            assertTrue(Files.createFile(Path.of("settings")).toFile().setReadOnly());
            note(assertThrows(FileNotFoundException.class, () -> new FileOutputStream("settings")).getMessage());
        }));
    }

    @Test
    void theAttributesOfARealJarStay(@TempDir Path folder) throws IOException {
        Path jar = Files.writeString(folder.resolve("library.jar"), "real");
        FileTime real = Files.getLastModifiedTime(jar);
        assertEquals("1000",
                story(() -> note(Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000)).toFile().lastModified())));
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
    void aFinalizerDeletesNoRealFile(@TempDir Path folder) throws IOException {
        File file = Files.createFile(folder.resolve("upload")).toFile();
        new Upload(file).finalize();
        assertTrue(file.exists());
    }

    @Test
    void aThreadThatWaitsForChangesEndsWithItsProcess() {
        assertEquals("",
                new Simulation(() -> FileSystems.getDefault().newWatchService().take()).with("at 1s crash n1").story());
    }
}
