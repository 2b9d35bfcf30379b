package dev.heddle.cli.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that earlier builds of Heddle have written. The README in their directory says which, and how. */
final class StoredFiles {
    static final Path ROOT = Path.of("src/test/stored");

    private StoredFiles() {}

    /** Copies a stored directory, so that a test can change it. Returns the copy. */
    static Path copy(String name, Path to) throws IOException {
        Path from = ROOT.resolve(name);
        for (Path file : filesIn(from)) {
            Path copy = to.resolve(from.relativize(file));
            Files.createDirectories(copy.resolveSibling(""));
            Files.copy(file, copy);
        }
        return to;
    }

    static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Returns the versions of a format that have a directory, such as 7 for {@code result-7}, in ascending order. */
    static List<Integer> versionsOf(String format) throws IOException {
        try (Stream<Path> all = Files.list(ROOT)) {
            return all.map(directory -> directory.getFileName().toString())
                    .filter(name -> name.matches(format + "-[0-9]+"))
                    .map(name -> Integer.valueOf(name.substring(format.length() + 1))).sorted().toList();
        }
    }
}
