package dev.heddle.runner.save;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.Header;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds are preserved if the runs directory is unavailable. */
class RunFilesTest {
    @TempDir
    private Path directory;

    private final List<String> notes = new ArrayList<>();

    private RunFiles files(Path out) {
        return RunFiles.below(out.toString(), Header.of("toy", 4, 7), notes::add);
    }

    private static void blockWithAFile(Path path) throws IOException {
        Files.deleteIfExists(path);
        Files.createFile(path);
    }

    @Test
    void fallsBackToTheTemporaryDirectory() throws IOException {
        Path out = directory.resolve("runs");
        RunFiles files = files(out);
        blockWithAFile(out);
        Path saved = files.saveSchedule("found.schedule", "events");
        assertEquals("events", Files.readString(saved));
        assertTrue(saved.startsWith(System.getProperty("java.io.tmpdir")), saved.toString());
        assertTrue(notes.toString().contains("trying "), notes.toString());
        Files.delete(saved);
        Files.delete(saved.getParent());
    }

    @Test
    void fallsBackToTheTemporaryDirectoryIfTheRunsDirectoryIsLostLater() throws IOException {
        RunFiles files = files(directory);
        Path first = files.saveSchedule("found.schedule", "events");
        Files.delete(first);
        blockWithAFile(first.getParent());
        Path second = files.saveSchedule("found-2.schedule", "more events");
        assertEquals("more events", Files.readString(second));
        Files.delete(second);
        Files.delete(second.getParent());
    }

    @Test
    void printsTheFileIfNoDirectoryIsWritable() throws IOException {
        Path out = directory.resolve("runs");
        RunFiles files = files(out);
        blockWithAFile(out);
        String temporary = System.getProperty("java.io.tmpdir");
        System.setProperty("java.io.tmpdir", out.toString());
        try {
            assertEquals(null, files.saveSchedule("found.schedule", "events"));
        } finally {
            System.setProperty("java.io.tmpdir", temporary);
        }
        assertTrue(notes.get(notes.size() - 1).endsWith("its content is:\nevents"), notes.toString());
    }

    @Test
    void anExistingRunIsKept() throws IOException {
        assertEquals("toy-none-7", files(directory).save("x", "1").getParent().getFileName().toString());
        assertEquals("toy-none-7-2", files(directory).save("x", "2").getParent().getFileName().toString());
    }
}
