package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

    @TempDir
    Path directory;

    private Path file() {
        return directory.resolve("test.classes");
    }

    private static WovenClass woven(String name, byte[] bytes) {
        return new WovenClass(name, List.of(), 0, Map.of(name, bytes));
    }

    private static byte[] content(ClassArchive archive, String name) {
        WovenClass found = archive.find(name, any -> true);
        return found == null ? null : found.bytes().get(name);
    }

    @Test
    void returnsClassesInTheNextRun() {
        ClassArchive.open(file()).add(new WovenClass("a.First", List.of("b/Base", "b/Missing"), -7,
                Map.of("a.First", new byte[] {1, 2}, "a.First$Closure", new byte[] {4})));
        ClassArchive.open(file()).add(woven("a.Zähler", new byte[] {3}));

        ClassArchive next = ClassArchive.open(file());

        WovenClass first = next.find("a.First", version -> version.fingerprint() == -7);
        assertEquals(List.of("b/Base", "b/Missing"), first.dependencies());
        assertArrayEquals(new byte[] {1, 2}, first.bytes().get("a.First"));
        assertArrayEquals(new byte[] {4}, first.bytes().get("a.First$Closure"));
        assertArrayEquals(new byte[] {3}, content(next, "a.Zähler"));
        assertNull(content(next, "a.Second"));
    }

    @Test
    void keepsTheNewestVersionsOfAClass() throws IOException {
        for (int version = 0; version <= ClassArchive.MAX_VERSIONS; version++) {
            ClassArchive.open(file()).add(new WovenClass("a.First", List.of(), version, Map.of()));
        }
        long withAll = Files.size(file());

        ClassArchive next = ClassArchive.open(file());

        assertNull(next.find("a.First", version -> version.fingerprint() == 0));
        assertNotNull(next.find("a.First", version -> version.fingerprint() == 1));
        assertTrue(Files.size(file()) < withAll, "the oldest version is still in the file");
    }

    @Test
    void holdsTheClassesOfProcessesThatRunAtOnce() throws IOException {
        List<ClassArchive> processes = Stream.generate(() -> ClassArchive.open(file())).limit(8).toList();
        processes.parallelStream().forEach(process -> IntStream.range(0, 100)
                .forEach(i -> process.add(woven("a.C" + i, new byte[1000 + i]))));
        long repeated = Files.size(file());

        ClassArchive next = ClassArchive.open(file());

        IntStream.range(0, 100).forEach(i -> assertEquals(1000 + i, content(next, "a.C" + i).length));
        assertTrue(Files.size(file()) < repeated / 7, "repeated classes are still in the file");
    }

    @Test
    void dropsDamagedRecords() throws IOException {
        ClassArchive first = ClassArchive.open(file());
        first.add(woven("a.First", new byte[100]));
        long whole = Files.size(file());
        first.add(woven("a.Second", new byte[100]));
        byte[] bytes = Files.readAllBytes(file());
        bytes[bytes.length - 1] ^= 1;
        Files.write(file(), bytes);

        ClassArchive next = ClassArchive.open(file());

        assertNotNull(content(next, "a.First"));
        assertNull(content(next, "a.Second"));
        assertEquals(whole, Files.size(file()));
    }

    @Test
    void survivesAnyContent() throws IOException {
        ClassArchive.open(file()).add(woven("a.First", new byte[10]));
        byte[] whole = Files.readAllBytes(file());
        for (int length = 0; length < whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));
            assertNull(content(ClassArchive.open(file()), "a.First"));
        }
        Files.write(file(), new byte[1000]);
        assertNull(content(ClassArchive.open(file()), "a.First"));
        Files.write(file(), whole);
        Files.write(file(), new byte[] {127, 127, 127, 127, 1, 1, 1, 1, 1, 1}, StandardOpenOption.APPEND);
        assertNotNull(content(ClassArchive.open(file()), "a.First"));
    }

    @Test
    void worksWithoutAFile() throws IOException {
        Path noDirectory = Files.createFile(directory.resolve("file")).resolve("test.classes");
        for (Path unusable : Arrays.asList(null, noDirectory, directory)) {
            ClassArchive archive = ClassArchive.open(unusable);
            archive.add(woven("a.First", new byte[] {1}));
            assertArrayEquals(new byte[] {1}, content(archive, "a.First"));
        }
    }
}
