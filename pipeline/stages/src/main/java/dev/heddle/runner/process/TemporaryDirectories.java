package dev.heddle.runner.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Temporary directories, which are deleted even if their command is interrupted. Thread-safe. */
public final class TemporaryDirectories implements AutoCloseable {
    private final Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    private final Set<Path> directories = ConcurrentHashMap.newKeySet();

    /** Creates a temporary directory. Do not add subdirectories: deletion is not recursive. */
    public Path create(String prefix) throws IOException {
        Path directory = Files.createTempDirectory(parent, prefix);
        directories.add(directory);
        return directory;
    }

    /** Deletes a directory and its files. */
    public void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(directory);
        directories.remove(directory);
    }

    /** Deletes all remaining directories. Ignores errors. */
    @Override
    public void close() {
        for (Path directory : directories) {
            try {
                delete(directory);
            } catch (IOException e) {
                // The process is exiting, and the operating system cleans up its temporary directory.
            }
        }
    }
}
