package dev.heddle.loading;

import dev.heddle.harness.support.file.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory that keeps woven classes and unpacked jars between runs. It may be deleted at any time. Heddle runs the
 * code in it, so the methods that return a file throw a {@link LoadingException} if another user could have written it.
 */
public final class CacheDirectory {
    /** The environment variable that names a directory to use instead of the platform default, or is {@code off}. */
    static final String VARIABLE = "HEDDLE_CACHE";

    private static final String ARCHIVE = ".classes";
    private static final String JAR = ".bundled.jar";
    private static final long MAX_BYTES = 256L << 20;
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private CacheDirectory() {}

    /** Returns the current user's cache directory, or null if there is none. */
    static Path ofUser() {
        try {
            return find(System.getenv(), System.getProperty("os.name"), System.getProperty("user.home"));
        } catch (InvalidPathException e) {
            // The locale cannot encode the directory's name.
            return null;
        }
    }

    static Path find(Map<String, String> environment, String system, String home) {
        String chosen = environment.getOrDefault(VARIABLE, "");
        if (!chosen.isEmpty()) {
            return chosen.equals("off") ? null : Path.of(chosen).toAbsolutePath();
        }
        Path caches;
        if (system.startsWith("Mac")) {
            caches = Path.of(home, "Library", "Caches");
        } else {
            String configured = environment.getOrDefault("XDG_CACHE_HOME", "");
            caches = configured.startsWith("/") ? Path.of(configured) : Path.of(home, ".cache");
        }
        // user.home is "?" if the user has no home directory.
        return caches.isAbsolute() ? caches.resolve("heddle") : null;
    }

    /** Returns the cache file for an archive, or null if the directory is null or cannot be used. */
    static Path archive(Path directory, String key) {
        return file(directory, key + ARCHIVE);
    }

    /** Returns the cache file for a bundled jar, or null if the directory is null or cannot be used. */
    static Path jar(Path directory, String key) {
        return file(directory, key + JAR);
    }

    /**
     * Returns the cache file for a compiled library in this user's directory, or null if there is no usable directory.
     */
    public static Path library(String key) {
        return file(ofUser(), key + ".so");
    }

    /** Returns the cache file for a resolved classpath, or null if the directory is null or cannot be used. */
    static Path classPath(Path directory, String key) {
        return file(directory, key + ".classpath");
    }

    private static Path file(Path directory, String name) {
        if (directory == null) {
            return null;
        }
        try {
            Path file = directory.resolve(name);
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(PRIVATE));
            }
            requireTrusted(directory, directory);
            if (Files.exists(file)) {
                // In a private directory, the mode of this user's own file does not matter.
                if (!PRIVATE.containsAll(Files.getPosixFilePermissions(directory))
                        || !isThisUserOrRoot(Files.getOwner(file))) {
                    requireTrusted(file, directory);
                }
                Files.setLastModifiedTime(file, FileTime.fromMillis(System.currentTimeMillis()));
            } else {
                removeOldest(directory);
            }
            return file;
        } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
            return null;
        }
    }

    private static void requireTrusted(Path path, Path directory) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        Set<PosixFilePermission> mode = attributes.permissions();
        if (mode.contains(PosixFilePermission.GROUP_WRITE) || mode.contains(PosixFilePermission.OTHERS_WRITE)
                || !isThisUserOrRoot(attributes.owner())) {
            throw new LoadingException("other users can write to the cache " + path + " (owner "
                    + attributes.owner().getName() + ", mode " + PosixFilePermissions.toString(mode)
                    + "), and Heddle would run their code; delete " + directory + ", or set " + VARIABLE
                    + " to a new directory or to 'off'");
        }
    }

    /** Compares file owners, because a user in a container may have no name. */
    private static boolean isThisUserOrRoot(UserPrincipal owner) throws IOException {
        Path process = Path.of("/proc/self");
        return owner.getName().equals("root") || owner.equals(
                Files.getOwner(Files.exists(process) ? process : Path.of(System.getProperty("user.home"))));
    }

    private static void removeOldest(Path directory) throws IOException {
        record Used(Path file, long lastModifiedMillis, long size) {}
        List<Used> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.filter(file -> file.toString().endsWith(ARCHIVE) || file.toString().endsWith(JAR)
                    || WholeFile.isDraft(file))
                    .map(Path::toFile)
                    .map(file -> new Used(file.toPath(), file.lastModified(), file.length()))
                    .sorted(Comparator.comparingLong(Used::lastModifiedMillis).reversed())
                    .toList();
        }
        long total = 0;
        for (Used used : files) {
            total += used.size();
            if (total > MAX_BYTES) {
                Files.deleteIfExists(used.file());
            }
        }
    }
}
