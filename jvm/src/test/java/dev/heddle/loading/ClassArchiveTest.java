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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("test.classes");
    }

    private static byte[] content(ClassArchive archive, String name) {
        ClassArchive.Stored stored = archive.find(name);
        return Arrays.copyOfRange(stored.buffer(), stored.offset(), stored.offset() + stored.length());
    }

    @Test
    void returnsClassesInTheNextRun() {
        ClassArchive.open(file()).add("a.First", 3, new byte[] {1, 2});
        ClassArchive.open(file()).add("a.Zähler", ClassArchive.Stored.GENERATED, new byte[] {3});

        ClassArchive next = ClassArchive.open(file());

        assertArrayEquals(new byte[] {1, 2}, content(next, "a.First"));
        assertEquals(3, next.find("a.First").source());
        assertArrayEquals(new byte[] {3}, content(next, "a.Zähler"));
        assertTrue(next.find("a.Zähler").isGenerated());
        assertNull(next.find("a.Second"));
    }

    @Test
    void holdsTheClassesOfProcessesThatRunAtOnce() throws IOException {
        List<ClassArchive> processes = Stream.generate(() -> ClassArchive.open(file())).limit(8).toList();
        processes.parallelStream().forEach(process -> IntStream.range(0, 100)
                .forEach(i -> process.add("a.C" + i, i, new byte[1000 + i])));
        long repeated = Files.size(file());

        ClassArchive next = ClassArchive.open(file());

        IntStream.range(0, 100).forEach(i -> assertEquals(1000 + i, next.find("a.C" + i).length()));
        assertTrue(Files.size(file()) < repeated / 7, "repeated classes are still in the file");
    }

    @Test
    void dropsDamagedRecords() throws IOException {
        ClassArchive first = ClassArchive.open(file());
        first.add("a.First", 0, new byte[100]);
        long whole = Files.size(file());
        first.add("a.Second", 0, new byte[100]);
        byte[] bytes = Files.readAllBytes(file());
        bytes[bytes.length - 1] ^= 1;
        Files.write(file(), bytes);

        ClassArchive next = ClassArchive.open(file());

        assertNotNull(next.find("a.First"));
        assertNull(next.find("a.Second"));
        assertEquals(whole, Files.size(file()));
    }

    @Test
    void survivesAnyContent() throws IOException {
        ClassArchive.open(file()).add("a.First", 0, new byte[10]);
        byte[] whole = Files.readAllBytes(file());
        for (int length = 0; length < whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));
            assertNull(ClassArchive.open(file()).find("a.First"));
        }
        Files.write(file(), new byte[1000]);
        assertNull(ClassArchive.open(file()).find("a.First"));
        Files.write(file(), whole);
        Files.write(file(), new byte[] {127, 127, 127, 127, 1, 1, 1, 1, 1, 1}, StandardOpenOption.APPEND);
        assertNotNull(ClassArchive.open(file()).find("a.First"));
    }

    @Test
    void worksWithoutAFile() throws IOException {
        Path noFolder = Files.createFile(folder.resolve("file")).resolve("test.classes");
        for (Path unusable : Arrays.asList(null, noFolder, folder)) {
            ClassArchive archive = ClassArchive.open(unusable);
            archive.add("a.First", 0, new byte[] {1});
            assertArrayEquals(new byte[] {1}, content(archive, "a.First"));
        }
    }
}
