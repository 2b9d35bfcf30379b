package dev.heddle.harness.support.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileErrorsTest {
    @TempDir
    private Path directory;

    private String to(Path file) {
        return FileErrors.to(file, assertThrows(IOException.class, () -> WholeFile.write(file, "")));
    }

    @Test
    void reportsADirectoryGivenAsAFile() {
        assertEquals("it is a directory", to(directory));
    }

    @Test
    void reportsAFileGivenAsADirectory() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertEquals("'" + file + "' is not a directory", to(file.resolve("x")));
        assertEquals("'" + file + "' is not a directory", to(file.resolve("x/y")));
        assertEquals("'" + file + "' is not a directory", FileErrors.in(file, new IOException()));
    }

    @Test
    void namesAMissingDirectory() {
        assertEquals("no such directory: " + directory.resolve("none"), to(directory.resolve("none/x")));
    }

    @Test
    void namesTheUnwritableDirectoryInsteadOfItsChild() {
        AccessDeniedException denied = new AccessDeniedException("some temporary name");
        assertEquals("permission denied: " + directory, FileErrors.to(directory.resolve("x"), denied));
        assertEquals("permission denied: " + directory, FileErrors.in(directory.resolve("a/b"), denied));
    }

    @Test
    void otherErrorsKeepTheirMessage() {
        assertEquals("no space left", FileErrors.to(directory.resolve("x"), new IOException("no space left")));
    }
}
