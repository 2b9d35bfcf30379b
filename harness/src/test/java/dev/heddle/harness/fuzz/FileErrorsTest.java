package dev.heddle.harness.fuzz;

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
    private Path folder;

    private String to(Path file) {
        return FileErrors.to(file, assertThrows(IOException.class, () -> WholeFile.write(file, "")));
    }

    @Test
    void reportsAFolderGivenAsAFile() {
        assertEquals("it is a folder", to(folder));
    }

    @Test
    void reportsAFileGivenAsAFolder() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertEquals("'" + file + "' is not a folder", to(file.resolve("x")));
        assertEquals("'" + file + "' is not a folder", to(file.resolve("x/y")));
        assertEquals("'" + file + "' is not a folder", FileErrors.in(file, new IOException()));
    }

    @Test
    void namesAMissingFolder() {
        assertEquals("there is no folder " + folder.resolve("none"), to(folder.resolve("none/x")));
    }

    @Test
    void namesTheUnwritableFolderInsteadOfItsChild() {
        AccessDeniedException denied = new AccessDeniedException("some temporary name");
        assertEquals("permission denied: " + folder, FileErrors.to(folder.resolve("x"), denied));
        assertEquals("permission denied: " + folder, FileErrors.in(folder.resolve("a/b"), denied));
    }

    @Test
    void otherErrorsKeepTheirMessage() {
        assertEquals("no space left", FileErrors.to(folder.resolve("x"), new IOException("no space left")));
    }
}
