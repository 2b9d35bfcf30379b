package dev.heddle.harness.support.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    @TempDir
    Path out;

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(f -> f.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void isNamedAfterTargetBugsAndSeed() throws IOException {
        RunDirectory.create(out.resolve("a/b"), "raft", List.of(), 7);
        RunDirectory.create(out.resolve("a/b"), "raft", List.of("raft-45", "raft-46"), -7);
        RunDirectory.create(out.resolve("a/b"), "com.example.My$Scenario", List.of("../x y"), 1);
        assertEquals(
                List.of("com.example.My_Scenario-.._x_y-1", "raft-none-7", "raft-raft-45+raft-46--7"),
                names(out.resolve("a/b")));
    }

    @Test
    void existingDirectoryIsKept() throws IOException {
        Path first = RunDirectory.create(out, "raft", List.of(), 7);
        WholeFile.write(first.resolve("summary.json"), "1");
        Path second = RunDirectory.create(out, "raft", List.of(), 7);
        WholeFile.write(second.resolve("summary.json"), "2");
        RunDirectory.create(out, "raft", List.of(), 7);
        assertEquals(List.of("raft-none-7", "raft-none-7-2", "raft-none-7-3"), names(out));
        assertEquals("1", Files.readString(first.resolve("summary.json")));
        assertEquals("2", Files.readString(second.resolve("summary.json")));
    }

    @Test
    void aFileInTheWayIsKeptToo() throws IOException {
        Files.writeString(out.resolve("raft-none-7"), "mine");
        assertEquals(out.resolve("raft-none-7-2"), RunDirectory.create(out, "raft", List.of(), 7));
        assertEquals("mine", Files.readString(out.resolve("raft-none-7")));
    }

    @Test
    void writesCompleteFilesWithoutLeftovers() throws IOException {
        Path run = RunDirectory.create(out, "raft", List.of(), 7);
        Path file = WholeFile.write(run.resolve("found.schedule"), "漢字\n");
        WholeFile.write(run.resolve("found.schedule"), "é\n");
        assertEquals("é\n", Files.readString(file));
        assertEquals(List.of("found.schedule"), names(run));
    }

    /** The target of the rename is a directory that is not empty, so the last step fails. */
    @Test
    void aWriteThatFailsLeavesNothingBehind() throws IOException {
        Path run = RunDirectory.create(out, "raft", List.of(), 7);
        Files.createDirectories(run.resolve("taken/inside"));
        assertThrows(IOException.class, () -> WholeFile.write(run.resolve("taken"), "x"));
        assertEquals(List.of("taken"), names(run));
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsAnError() throws IOException {
        Path file = Files.writeString(out.resolve("file"), "");
        assertThrows(IOException.class, () -> RunDirectory.create(file, "raft", List.of(), 7));
        assertThrows(IOException.class, () -> RunDirectory.create(file.resolve("below"), "raft", List.of(), 7));
        Path missing = out.resolve("missing/x.schedule");
        assertThrows(IOException.class, () -> WholeFile.write(missing, "x"));
        assertTrue(Files.notExists(missing.getParent()));
    }

    @Test
    void writersWithTheSameProcessIdDoNotDisturbEachOther() throws Exception {
        Callable<String> writer = () -> Files.readString(WholeFile.write(out.resolve("file"), "whole"));
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try {
            for (Future<String> content : pool.invokeAll(Collections.nCopies(200, writer))) {
                assertEquals("whole", content.get());
            }
        } finally {
            pool.shutdown();
        }
        assertEquals(List.of("file"), names(out));
    }
}
