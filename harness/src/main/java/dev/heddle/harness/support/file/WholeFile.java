package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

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
        return replace(file, content, false);
    }

    /** Writes a regular file in UTF-8, so that even a power loss leaves its old or its new content. */
    public static void writeDurably(Path file, String content) throws IOException {
        replace(file, content.getBytes(StandardCharsets.UTF_8), true);
    }

    private static Path replace(Path file, byte[] content, boolean syncs) throws IOException {
        Path draft = createDraft(file);
        try {
            Files.write(draft, content);
            if (syncs) {
                sync(draft);
            }
            return Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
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
