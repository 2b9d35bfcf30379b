package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureFileTest {
    @TempDir
    private Path folder;

    @Test
    void failuresAccumulateWithinABuild() throws IOException {
        Map<Object, Object> build = new HashMap<>();
        FailureFile.in(folder, build).add(List.of("one", "two"));
        FailureFile.in(folder, build).add(List.of());
        FailureFile.in(folder, build).add(List.of("three"));
        assertEquals(List.of("one", "two", "three"), FailureFile.in(folder, build).lines());
    }

    @Test
    void nextBuildStartsWithoutFailures() throws IOException {
        FailureFile.in(folder.resolve("reports"), new HashMap<>()).add(List.of("one"));
        Map<Object, Object> next = new HashMap<>();
        FailureFile.in(folder.resolve("reports"), next).add(List.of());
        assertEquals(List.of(), FailureFile.in(folder.resolve("reports"), next).lines());
        assertFalse(Files.exists(folder.resolve("reports/failures.txt")), "there is nothing to say");
        FailureFile.in(folder.resolve("reports"), next).add(List.of("two"));
        assertEquals(List.of("two"), FailureFile.in(folder.resolve("reports"), next).lines());
    }

    @Test
    void hasNoFailuresIfNothingWasFuzzed() throws IOException {
        assertEquals(List.of(), FailureFile.in(folder.resolve("none"), new HashMap<>()).lines());
    }
}
