package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/** Turns I/O exceptions into short reasons for error messages. */
public final class FileErrors {
    private FileErrors() {}

    /**
     * Returns the reason why a file could not be written.
     *
     * @param file the file that the user named, not a temporary one
     */
    public static String to(Path file, IOException e) {
        Path absolute = file.toAbsolutePath();
        if (Files.isDirectory(absolute)) {
            return "it is a directory";
        }
        Path directory = absolute.getParent();
        Path there = directory;
        while (there != null && !Files.exists(there)) {
            there = there.getParent();
        }
        if (there == null) {
            return words(e);
        } else if (!Files.isDirectory(there)) {
            return "'" + there + "' is not a directory";
        } else if (e instanceof AccessDeniedException) {
            return "permission denied: " + there;
        } else if (e instanceof NoSuchFileException) {
            return there.equals(directory) ? "cannot create a file in " + there : "no such directory: " + directory;
        }
        return words(e);
    }

    /** Returns the reason why a directory, or a file in it, could not be created. */
    public static String in(Path directory, IOException e) {
        Path there = directory.toAbsolutePath();
        while (there.getParent() != null && !Files.exists(there)) {
            there = there.getParent();
        }
        return to(there.resolve("file"), e);
    }

    /** Returns the whole message for a file that could not be read. */
    public static String reading(Object file, IOException e) {
        return e instanceof InputTextException refusal ? refusal.getMessage() : "cannot read " + file + ": " + words(e);
    }

    /** Returns a readable form of the exception's type, unless it is uninformative, followed by its message. */
    public static String words(Exception e) {
        if (e.getClass() == IOException.class && e.getMessage() != null) {
            return e.getMessage();
        }
        String kind = e.getClass().getSimpleName().replaceFirst("(.)(Exception|IOException)$", "$1")
                .replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        return e.getMessage() == null ? kind : kind + ": " + e.getMessage();
    }
}
