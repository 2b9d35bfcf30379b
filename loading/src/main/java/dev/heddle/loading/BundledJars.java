package dev.heddle.loading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Jars inside Heddle's own jar, which have to be files before classes can be loaded from them. */
public final class BundledJars {
    private BundledJars() {}

    /**
     * Unpacks the jars of a folder into the cache, unless they are there.
     *
     * @param folder the folder's path in Heddle's jar
     * @throws LoadingException if this build of Heddle lacks the folder, or the jars cannot be written
     */
    public static List<Path> unpack(String folder) {
        URL found = BundledJars.class.getClassLoader().getResource(folder);
        if (found == null) {
            throw new LoadingException("Heddle's jar is incomplete: " + folder + " is missing; build or download it"
                    + " again");
        }
        try {
            URI source = found.toURI();
            if (!source.getScheme().equals("jar")) {
                return jars(Path.of(source));
            }
            Path cache = CacheFolder.ofUser();
            if (cache == null) {
                throw new LoadingException("the bundled jars cannot be unpacked without a cache; set "
                        + CacheFolder.VARIABLE + " to a folder, or give your own jars with --classpath");
            }
            Path target = cache.resolve("jars");
            Files.createDirectories(target);
            try (FileSystem heddle = FileSystems.newFileSystem(source, Map.of())) {
                List<Path> unpacked = new ArrayList<>();
                for (Path jar : jars(heddle.getPath(folder))) {
                    unpacked.add(copy(jar, target.resolve(jar.getFileName().toString())));
                }
                return unpacked;
            }
        } catch (IOException | UncheckedIOException | URISyntaxException e) {
            throw new LoadingException("cannot unpack the bundled jars: " + e.getMessage()
                    + "; set " + CacheFolder.VARIABLE + " to a folder that can be written", e);
        }
    }

    private static List<Path> jars(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        }
    }

    /** Copies a file. Several runs may do so at once. */
    private static Path copy(Path jar, Path target) throws IOException {
        if (!Files.exists(target) || Files.size(target) != Files.size(jar)) {
            Path written = Files.createTempFile(target.getParent(), "jar", null);
            Files.copy(jar, written, StandardCopyOption.REPLACE_EXISTING);
            Files.move(written, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        return target;
    }
}
