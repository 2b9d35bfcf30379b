package dev.heddle.jvm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of one node. They survive its crashes, and are new in each execution.
 *
 * <p>The node sees the files of the real machine, under their real names. When it first touches a file, it gets a copy
 * in a temporary folder, and from then on it reads and writes that copy. The JDK's folder, the system's device folders
 * and existing jars are not copied, so a write to them changes the real file.
 */
public final class NodeFiles {

    /** The folders that are used as they are, because they are large or hold no ordinary files. */
    private static final List<Path> SHARED = Stream.of(System.getProperty("java.home"), "/dev", "/proc", "/sys")
            .map(Path::of).toList();
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    /** The real paths that the node has touched. Their copies may have been deleted since. */
    private final Set<Path> touched = new HashSet<>();
    /** The folder with the copies, or null before the first one is needed. */
    private Path root;

    /** Returns the path that the node uses in place of a real path. Must be called outside of the simulation. */
    Path locate(Path wanted) {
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
                || real.toString().endsWith(".jar") && !touched.contains(real) && Files.exists(real);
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
    void beforeListing(Path folder) {
        Path real = folder.toAbsolutePath().normalize();
        File[] entries = real.equals(TEMPORARY) || isShared(real) ? null : real.toFile().listFiles();
        for (File entry : entries == null ? new File[0] : entries) {
            if (!isShared(entry.toPath())) {
                locate(entry.toPath());
            } else if (entry.isFile()) {
                link(locate(real).resolve(entry.getName()), entry.toPath());
            }
        }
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
            SimulatedJvm.outside(() -> {
                try (Stream<Path> files = Files.walk(root)) {
                    files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
                    return null;
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot delete " + root, e);
                }
            });
        }
        root = null;
        touched.clear();
    }
}
