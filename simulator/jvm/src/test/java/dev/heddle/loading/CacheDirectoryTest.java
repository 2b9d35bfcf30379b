package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheDirectoryTest {

    private static Path find(Map<String, String> environment, String system) {
        return CacheDirectory.find(environment, system, "/home/me");
    }

    @Test
    void followsThePlatform() {
        assertEquals(Path.of("/home/me/.cache/heddle"), find(Map.of(), "Linux"));
        assertEquals(Path.of("/caches/heddle"), find(Map.of("XDG_CACHE_HOME", "/caches"), "Linux"));
        assertEquals(Path.of("/home/me/.cache/heddle"), find(Map.of("XDG_CACHE_HOME", "relative"), "Linux"));
        assertEquals(Path.of("/home/me/Library/Caches/heddle"), find(Map.of(), "Mac OS X"));
        assertNull(CacheDirectory.find(Map.of(), "Linux", "?"));
    }

    @Test
    void isChosenOrSwitchedOffByTheUser() {
        assertEquals(Path.of("/mine"), find(Map.of("HEDDLE_CACHE", "/mine", "XDG_CACHE_HOME", "/caches"), "Linux"));
        assertNull(find(Map.of("HEDDLE_CACHE", "off"), "Linux"));
    }

    @Test
    void evictsLeastRecentlyUsedFiles(@TempDir Path directory) throws IOException {
        for (String name : List.of("oldest", "older", "newest")) {
            try (RandomAccessFile sparse = new RandomAccessFile(directory.resolve(name + ".classes").toFile(), "rw")) {
                sparse.setLength(100 << 20);
            }
        }
        Files.setLastModifiedTime(directory.resolve("oldest.classes"), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(directory.resolve("older.classes"), FileTime.fromMillis(2000));

        Files.setLastModifiedTime(Files.writeString(directory.resolve("thesis.txt"), "mine"), FileTime.fromMillis(0));
        CacheDirectory.archive(directory, "another");

        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of("newest.classes", "older.classes", "thesis.txt"),
                    left.map(file -> file.getFileName().toString()).sorted().toList());
        }
    }
}
