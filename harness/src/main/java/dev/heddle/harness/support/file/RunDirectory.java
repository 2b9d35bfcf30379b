package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates run directories. */
public final class RunDirectory {
    private RunDirectory() {}

    /**
     * Creates {@code <target>-<bugs or none>-<seed>} in {@code out}. If the directory exists, appends a suffix such as
     * {@code -2}.
     */
    public static Path create(Path out, String target, List<String> bugs, long seed) throws IOException {
        String name = name(target, bugs, seed);
        Files.createDirectories(out);
        for (int i = 1;; i++) {
            Path candidate = out.resolve(i == 1 ? name : name + "-" + i);
            try {
                return Files.createDirectory(candidate);
            } catch (FileAlreadyExistsException taken) {
                // The name is taken; try the next suffix.
            }
        }
    }

    /** Returns the directories that {@link #create} has created for these arguments. */
    public static List<Path> existing(Path out, String target, List<String> bugs, long seed) throws IOException {
        String names = Pattern.quote(name(target, bugs, seed)) + "(-\\d+)?";
        try (Stream<Path> directories = Files.isDirectory(out) ? Files.list(out) : Stream.of()) {
            return directories.filter(directory -> directory.getFileName().toString().matches(names))
                    .filter(directory -> Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        }
    }

    private static String name(String target, List<String> bugs, long seed) {
        return fileName(target) + "-" + (bugs.isEmpty() ? "none" : fileName(String.join("+", bugs))) + "-" + seed;
    }

    /** Returns a file name that is valid on every file system. Dots in class names are kept. */
    private static String fileName(String text) {
        return text.replaceAll("[^A-Za-z0-9._+-]", "_");
    }
}
