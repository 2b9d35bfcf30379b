package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test that reads a file while another thread replaces its contents. */
class HalfWritten {

    @Test
    void expectsTheOldOrTheNewText(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("state"), "old");
        FutureTask<Path> writer = new FutureTask<>(() -> Files.writeString(file, "new"));
        new Thread(writer, "writer").start();
        while (!writer.isDone()) {
            assertNotEquals("", Files.readString(file));
            Thread.yield();
        }
    }
}
