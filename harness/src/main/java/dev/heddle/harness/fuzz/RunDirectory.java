package dev.heddle.harness.fuzz;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Creates the folders of runs. Each file is written under a temporary name and then renamed, so it is never incomplete.
 */
public final class RunDirectory {
    private RunDirectory() {}

    /**
     * Creates {@code <target>-<bugs or none>-<seed>} in {@code out}. If the folder exists, {@code -2} and so on is
     * appended.
     */
    public static Path create(Path out, String target, List<String> bugs, long seed) throws IOException {
        String name = fileName(target) + "-"
                + (bugs.isEmpty() ? "none" : fileName(String.join("+", bugs))) + "-" + seed;
        Files.createDirectories(out);
        for (int i = 1;; i++) {
            Path candidate = out.resolve(i == 1 ? name : name + "-" + i);
            try {
                return Files.createDirectory(candidate);
            } catch (FileAlreadyExistsException taken) {
                // The next number is tried.
            }
        }
    }

    /** Writes a file atomically. Pipes, links and other special files are written directly. */
    public static Path writeWhole(Path file, String content) throws IOException {
        return writeWhole(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes bytes like {@link #writeWhole(Path, String)}. */
    public static Path writeWhole(Path file, byte[] content) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Files.write(file, content);
        }
        Path folder = file.toAbsolutePath().getParent();
        Path unfinished = folder.resolve("." + file.getFileName() + "." + ProcessHandle.current().pid() + ".tmp");
        try {
            Files.write(unfinished, content);
            Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        return file;
    }

    /** Returns a valid file name for every file system. Dots of a class name are kept. */
    private static String fileName(String text) {
        return text.replaceAll("[^A-Za-z0-9._+-]", "_");
    }
}
