package dev.heddle.jvm.files;

import dev.heddle.harness.support.random.Mix64;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The real machine's files that are visible in the simulation. They are only ever read. Their timestamps and owners are
 * hidden, because these differ between two copies of a project; but see {@link SimulatedFileSystem#isLibrary}.
 */
final class RealFiles {
    private static final int BUFFER_BYTES = 1 << 16;

    /** The files in {@code /etc} that libraries with their own resolver read. They are the same on all machines. */
    private static final Map<String, String> REPLACED =
            Map.of("resolv.conf", "nameserver 10.0.255.53\n", "hosts", "127.0.0.1 localhost\n");

    private final SimulatedFileSystem files;

    /** An operation on real files. */
    private interface Access<T> {
        T run() throws IOException;
    }

    RealFiles(SimulatedFileSystem files) {
        this.files = files;
    }

    /** Returns a new inode for an entry in a real directory, or null if there is no such visible entry. */
    Inode find(Path parent, String name) {
        return read(null, () -> {
            Path path = parent.resolve(name);
            if (isReplaced(path)) {
                return shown(new RegularFile(this, replacementOf(path).length), path, 0644);
            }
            BasicFileAttributes facts =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (facts.isSymbolicLink()) {
                return shown(new SymbolicLink(Files.readSymbolicLink(path).toString()), path, 0777);
            } else if (facts.isDirectory()) {
                return directory(path);
            }
            if (!facts.isRegularFile() || !Files.isReadable(path)) {
                return null;
            }
            return shown(new RegularFile(this, facts.size()), path, Files.isExecutable(path) ? 0755 : 0644);
        });
    }

    private static boolean isReplaced(Path file) {
        return MachinePaths.LOCAL.holdsSettings(file.getParent())
                && REPLACED.containsKey(file.getFileName().toString());
    }

    private static byte[] replacementOf(Path file) {
        return REPLACED.get(file.getFileName().toString()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Returns a new inode for a real directory. A temporary directory is listed as empty, because other programs keep
     * changing it.
     */
    Directory directory(Path path) {
        Directory directory = shown(new Directory(this), path, 0755);
        directory.listed = MachinePaths.LOCAL.isTemporary(path);
        return directory;
    }

    /** Assigns a number and timestamps to a preexisting inode. */
    <T extends Inode> T shown(T inode, Path path, int permissions) {
        inode.origin = path;
        inode.permissions = permissions;
        inode.createdNanos = files.installedNanos;
        inode.modifiedNanos = files.installedNanos;
        inode.accessedNanos = files.installedNanos;
        // The JDK looks at some files in the first execution only, which must not change the inode numbers of other
        // files.
        inode.number = path == null
                ? files.nextDeviceNumber()
                : SimulatedFileSystem.shown(path.toString()).chars().asLongStream().reduce(0, Mix64::mix) >>> 1;
        return inode;
    }

    List<String> list(Path parent) {
        return read(List.of(), () -> {
            try (Stream<Path> entries = Files.list(parent)) {
                return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
            }
        });
    }

    /** Appends the bytes of a real file. */
    void copy(Path file, FileContent into) {
        files.host.outside().accept(() -> {
            try (InputStream in = isReplaced(file)
                    ? new ByteArrayInputStream(replacementOf(file))
                    : Files.newInputStream(file)) {
                byte[] buffer = new byte[BUFFER_BYTES];
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    into.write(into.size(), ByteBuffer.wrap(buffer, 0, count));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + file + " for a simulated node", e);
            }
        });
    }

    /** Returns true if a path resolves to this real file on the real machine too. */
    boolean leadsTo(String path, Path file) {
        return read(false, () -> Files.isSameFile(Path.of(path), file));
    }

    private <T> T read(T ifUnreadable, Access<T> access) {
        List<T> result = new ArrayList<>();
        files.host.outside().accept(() -> {
            try {
                result.add(access.run());
            } catch (IOException | InvalidPathException unreadable) {
                result.add(ifUnreadable);
            }
        });
        return result.get(0);
    }
}
