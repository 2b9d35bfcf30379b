package dev.heddle.runner.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Temporary folders, which are deleted even if their command is interrupted. Thread-safe. */
public final class TemporaryFolders {
    private final Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    private final Set<Path> folders = ConcurrentHashMap.newKeySet();

    /** Creates a temporary folder. Do not add subfolders: deletion is not recursive. */
    public Path create(String prefix) throws IOException {
        Path folder = Files.createTempDirectory(parent, prefix);
        folders.add(folder);
        return folder;
    }

    /** Deletes a folder and its files. */
    public void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(folder);
        folders.remove(folder);
    }

    /** Deletes all remaining folders. Ignores errors. */
    public void deleteAll() {
        for (Path folder : folders) {
            try {
                delete(folder);
            } catch (IOException e) {
                // The process is ending, and the operating system cleans its temporary folder.
            }
        }
    }
}
