package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Writes to a temporary file and then renames it, so a reader sees either the old or the new content, even if the
 * process is killed, the disk is full, or another process writes the same file.
 */
public final class WholeFile {
    private static final String DRAFT = ".heddle-draft-";

    private WholeFile() {}

    /** Writes a string in UTF-8, and returns the file. */
    public static Path write(Path file, String content) throws IOException {
        return write(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes bytes, and returns the file. Pipes, links and other special files are written directly. */
    public static Path write(Path file, byte[] content) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Files.write(file, content);
        }
        Path draft = createDraft(file);
        try {
            return Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    /** Returns true for a file that is being written, or that a killed process left behind. */
    public static boolean isDraft(Path file) {
        return file.getFileName().toString().startsWith(DRAFT);
    }

    /** Claims an unused name. A process id would not be unique, because containers can share a directory. */
    private static Path createDraft(Path file) throws IOException {
        for (int number = 1;; number++) {
            try {
                return Files.createFile(file.resolveSibling(DRAFT + number));
            } catch (FileAlreadyExistsException taken) {
                // The name is taken; try the next suffix.
            }
        }
    }
}
