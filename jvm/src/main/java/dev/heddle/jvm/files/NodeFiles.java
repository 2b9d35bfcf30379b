package dev.heddle.jvm.files;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The files of one node. They survive its crashes, and are new in each execution.
 *
 * <p>The node sees the files of the real machine, under their real names. When it first touches a file, it gets a copy
 * in a temporary folder, and from then on it reads and writes that copy. The JDK's folder, the system's device folders
 * and the jars of the class path are not copied, because they are large and applications only read them.
 *
 * <p>All methods must be called outside of the simulation.
 */
public final class NodeFiles {

    /** The folders that are used as they are, because they are large or hold no ordinary files. */
    private static final List<Path> SHARED = Stream.of(System.getProperty("java.home"), "/dev", "/proc", "/sys")
            .map(Path::of).toList();
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private final Set<Path> classPath = new HashSet<>();
    /** The real paths that the node has touched. Their copies may have been deleted since. */
    private final Set<Path> touched = new HashSet<>();
    /** The folder with the copies, or null before the first one is needed. */
    private Path root;

    /** @param loader the loader of the application's classes */
    public NodeFiles(ClassLoader loader) {
        loader.resources(JarFile.MANIFEST_NAME)
                .filter(url -> url.toString().startsWith("jar:file:"))
                .forEach(url -> classPath.add(Path.of(URI.create(url.getPath().split("!/")[0])).normalize()));
    }

    /** Returns the path that the node uses in place of a real path.  */
    public Path locate(Path wanted) {
        Path real = wanted.toAbsolutePath().normalize();
        if (isShared(real)) {
            return wanted;
        }
        try {
            root = root == null ? Files.createTempDirectory("heddle-node-").toRealPath() : root;
            return copy(real);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + real + " for a simulated node", e);
        }
    }

    private boolean isShared(Path real) {
        return root != null && real.startsWith(root) || SHARED.stream().anyMatch(real::startsWith)
                || classPath.contains(real);
    }

    private Path copy(Path real) throws IOException {
        Path own = real.getParent() == null ? root : copy(real.getParent()).resolve(real.getFileName());
        if (touched.add(real) && own != root && Files.isDirectory(own.getParent()) && !Files.exists(own)) {
            if (Files.isDirectory(real)) {
                Files.createDirectory(own);
            } else if (Files.isRegularFile(real) && Files.isReadable(real)) {
                Files.copy(real, own, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return own;
    }

    /** Copies the entries of a folder before the node lists it. The machine's temporary folder counts as empty. */
    public void beforeListing(Path folder) {
        Path real = original(folder);
        File[] entries = real.equals(TEMPORARY) || isShared(real) ? null : real.toFile().listFiles();
        for (File entry : entries == null ? new File[0] : entries) {
            if (!isShared(entry.toPath())) {
                locate(entry.toPath());
            } else if (entry.isFile()) {
                link(locate(real).resolve(entry.getName()), entry.toPath());
            }
        }
    }

    /** Copies everything below a folder before the node moves it. */
    public void beforeMoving(Path folder) {
        Path real = original(folder);
        if (Files.isDirectory(real, LinkOption.NOFOLLOW_LINKS) && !real.equals(TEMPORARY)) {
            beforeListing(real);
            Stream.ofNullable(real.toFile().listFiles()).flatMap(Stream::of).map(File::toPath)
                    .forEach(this::beforeMoving);
        }
    }

    /** Returns the real path for a path that may have been {@linkplain #locate located} already. */
    private Path original(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        return root != null && absolute.startsWith(root) ? root.getRoot().resolve(root.relativize(absolute)) : absolute;
    }

    private static void link(Path link, Path jar) {
        try {
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, jar);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot link to " + jar + " for a simulated node", e);
        }
    }

    /** Deletes all files of the node. */
    public void clear() {
        if (root != null) {
            try (Stream<Path> files = Files.walk(root)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot delete " + root, e);
            }
        }
        root = null;
        touched.clear();
    }
}
