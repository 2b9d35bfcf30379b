package dev.heddle.loading;

import dev.heddle.harness.support.file.WholeFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The jars that are nested in {@code heddle.jar}, in directories below {@code META-INF/heddle/jars}. Classes can only
 * be loaded from files, so the jars are unpacked into the cache, or into a temporary directory if there is no usable
 * cache.
 */
public final class BundledJars {
    /** The directory with akka-actor and its dependencies. */
    public static final String AKKA = "akka";

    private static final String ROOT = "META-INF/heddle/jars/";

    /** The directory that replaces the cache in this process, or null if none was needed yet. */
    private static Path temporary;

    private BundledJars() {}

    /** Returns true if this build of Heddle has nested jars. The Maven artifacts have none. */
    public static boolean exist() {
        return location() != null;
    }

    private static Path location() {
        return Resources.location(BundledJars.class.getClassLoader(), ROOT);
    }

    /**
     * Returns the jars in the given directories as files, sorted by name. Returns none if there are no nested jars.
     *
     * @throws LoadingException if the jars cannot be written
     */
    public static List<Path> unpack(String... directories) {
        Path outer = location();
        return outer == null ? List.of() : unpack(outer, CacheDirectory.ofUser(), directories);
    }

    /** Returns the jars in a directory of Heddle's resources as files, or none if there is no such directory. */
    public static List<Path> inResources(String directory) throws IOException {
        Path outer = Resources.location(BundledJars.class.getClassLoader(), directory);
        if (outer == null) {
            return List.of();
        }
        if (!Files.isDirectory(outer)) {
            return unpack(outer, CacheDirectory.ofUser(), List.of(directory));
        }
        try (Stream<Path> jars = Files.list(outer.resolve(directory))) {
            return jars.sorted().toList();
        }
    }

    /** Returns a jar from Heddle's resources as a file. */
    static Path file(String resource) {
        Path outer = Resources.location(BundledJars.class.getClassLoader(), resource);
        return Files.isDirectory(outer)
                ? outer.resolve(resource)
                : unpack(outer, CacheDirectory.ofUser(), List.of(resource)).get(0);
    }

    /**
     * Returns the Akka or Pekko jars that are nested in the jars of a classpath, as files. An application like
     * Flink unpacks such a jar itself, for its own class loader.
     */
    static List<Path> libraryNestedIn(ClassPath classPath) {
        return classPath.entries().stream().filter(ClassPathEntry.Jar.class::isInstance)
                .filter(outer -> !outer.path().getFileName().toString().matches("heddle-(resolver|documents).*"))
                .flatMap(outer -> unpack(outer.path(), CacheDirectory.ofUser(), List.of("")).stream())
                .filter(jar -> Library.on(List.of(jar)) != null)
                .toList();
    }

    /** @param cache the directory to unpack into, or null to use the temporary directory */
    static List<Path> unpack(Path outer, Path cache, String... directories) {
        return unpack(outer, cache, Stream.of(directories).map(directory -> ROOT + directory + "/").toList());
    }

    /** Returns the nested jars whose paths have one of the prefixes, as files. */
    static synchronized List<Path> unpack(Path outer, Path cache, List<String> prefixes) {
        try (ZipFile zip = new ZipFile(outer.toFile())) {
            List<Path> unpacked = new ArrayList<>();
            for (ZipEntry entry : zip.stream().filter(entry -> entry.getName().endsWith(".jar")).toList()) {
                if (prefixes.stream().anyMatch(entry.getName()::startsWith)) {
                    unpacked.add(unpack(zip, entry, cache));
                }
            }
            unpacked.sort(Comparator.comparing(jar -> jar.getFileName().toString()));
            return unpacked;
        } catch (IOException e) {
            throw new LoadingException("cannot unpack the bundled jars: " + e.getMessage()
                    + "; set " + CacheDirectory.VARIABLE + " to a writable directory", e);
        }
    }

    private static Path unpack(ZipFile zip, ZipEntry entry, Path cache) throws IOException {
        // The checksum in the name keeps the jars of different builds apart.
        String name = entry.getName();
        String key = name.substring(name.lastIndexOf('/') + 1, name.lastIndexOf('.'))
                + "-" + Long.toHexString(entry.getCrc());
        Path cached = CacheDirectory.jar(cache, key);
        if (cached != null) {
            try {
                return copy(zip, entry, cached);
            } catch (IOException unusable) {
                // The cache is full or read-only, so the temporary directory is tried.
            }
        }
        Path file = temporaryDirectory().resolve(key + ".jar");
        file.toFile().deleteOnExit();
        return copy(zip, entry, file);
    }

    /** Copies an entry unless the file is already complete. Several processes may do so concurrently. */
    private static Path copy(ZipFile zip, ZipEntry entry, Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) != entry.getSize()) {
            try (InputStream in = zip.getInputStream(entry)) {
                WholeFile.write(file, in.readAllBytes());
            }
        }
        return file;
    }

    private static Path temporaryDirectory() throws IOException {
        if (temporary == null) {
            temporary = Files.createTempDirectory("heddle-jars-");
            temporary.toFile().deleteOnExit();
        }
        return temporary;
    }

    /**
     * Deletes the jars outside the cache. Only a process that halts needs to call this method, because a normal exit
     * deletes the jars anyway.
     */
    public static synchronized void deleteTemporaryFiles() {
        if (temporary != null) {
            File[] files = temporary.toFile().listFiles();
            Stream.ofNullable(files).flatMap(Stream::of).forEach(File::delete);
            temporary.toFile().delete();
            temporary = null;
        }
    }
}
