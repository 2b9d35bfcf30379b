package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * The results of an earlier run. A new run deletes them first, so that they cannot be mistaken for its own results if
 * it is killed.
 */
public final class EarlierResults {
    private EarlierResults() {}

    /**
     * Deletes the regular files with matching names from a directory, which need not exist. Subdirectories are kept.
     */
    public static void delete(Path directory, Predicate<String> names) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (names.test(file.getFileName().toString()) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
