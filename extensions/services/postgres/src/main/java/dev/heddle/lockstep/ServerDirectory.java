package dev.heddle.lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The private directory of one server, with its data and its sockets. */
public final class ServerDirectory implements AutoCloseable {
    /** The name of the data directory. */
    public static final String DATA = "data";

    /** The modification time of a restored file. Any other time means that the server has written to the file. */
    private static final FileTime UNTOUCHED = FileTime.fromMillis(0);

    /** The relative path of the data directory itself. */
    private static final Path TOP = Path.of("");

    final ScratchSpace space;
    /** The file for the server's output, which only Heddle's user can open. */
    final Path log;

    private final Path path;
    /** The place where an entry is prepared, out of the reach of the server's user. */
    private final Path draft;
    private DataImage restored = DataImage.EMPTY;

    ServerDirectory(ScratchSpace space, Path path) throws IOException {
        this.space = space;
        log = Files.createTempFile(path.getParent(), "server", ".log");
        this.path = Files.createDirectory(path);
        draft = beside("draft");
        space.handOver(Files.createDirectory(path.resolve(DATA)));
        space.handOver(path);
    }

    public Path path() {
        return path;
    }

    /** Returns a path next to this directory, where the server's user cannot create or replace anything. */
    Path beside(String suffix) {
        return path.resolveSibling(path.getFileName() + "." + suffix);
    }

    /** Returns a command that runs here, as the server's user and with the preloaded library. */
    public ProcessBuilder command(List<String> words) {
        return space.command(words).directory(path.toFile());
    }

    /**
     * Returns a command for a client of this directory's server. The client cannot start a program, connect to anything
     * else, or open any file other than those of installed software.
     *
     * @see BlockedOperation#ofExitCode
     */
    public ProcessBuilder clientCommand(List<String> words) {
        ProcessBuilder command = command(words);
        command.environment().put("LOCKSTEP_CLIENT", "true");
        return command;
    }

    /** Restores the data directory from an image. Writes only the files that differ, which are usually few. */
    public void restore(DataImage image) throws IOException {
        try (DirectoryHandle data = openData()) {
            restore(data, TOP, image);
        }
        restored = image;
    }

    private void restore(DirectoryHandle directory, Path relative, DataImage image) throws IOException {
        SortedMap<Path, byte[]> wanted = image.entriesOf(relative);
        Set<Path> unchanged = new HashSet<>();
        for (Map.Entry<Path, BasicFileAttributes> entry : directory.list().entrySet()) {
            Path name = entry.getKey();
            byte[] known = knownContents(relative.resolve(name), entry.getValue());
            if (known != null && known == wanted.get(name)) {
                unchanged.add(name);
            } else {
                directory.delete(name);
            }
        }
        for (Map.Entry<Path, byte[]> entry : wanted.entrySet()) {
            Path name = entry.getKey();
            if (!unchanged.contains(name)) {
                directory.moveIn(prepare(entry.getValue()), name);
            }
            if (entry.getValue() == DataImage.DIRECTORY) {
                try (DirectoryHandle child = directory.enter(name)) {
                    restore(child, relative.resolve(name), image);
                }
            }
        }
    }

    private Path prepare(byte[] contents) throws IOException {
        Files.deleteIfExists(draft);
        if (contents == DataImage.DIRECTORY) {
            Files.createDirectory(draft);
        } else {
            Files.write(draft, contents, StandardOpenOption.CREATE_NEW);
            Files.setLastModifiedTime(draft, UNTOUCHED);
        }
        return space.handOver(draft);
    }

    /**
     * Returns the current contents of the data directory. No server may be running.
     *
     * @throws IOException if it contains a symbolic link
     */
    public DataImage save() throws IOException {
        SortedMap<Path, byte[]> entries = new TreeMap<>();
        try (DirectoryHandle data = openData()) {
            save(data, TOP, entries);
        }
        restored = new DataImage(entries);
        return restored;
    }

    private void save(DirectoryHandle directory, Path relative, Map<Path, byte[]> entries) throws IOException {
        for (Map.Entry<Path, BasicFileAttributes> entry : directory.list().entrySet()) {
            Path name = entry.getKey();
            byte[] contents = knownContents(relative.resolve(name), entry.getValue());
            if (contents == null) {
                contents = directory.read(name);
                directory.setLastModifiedTime(name, UNTOUCHED);
            } else if (contents == DataImage.DIRECTORY) {
                try (DirectoryHandle child = directory.enter(name)) {
                    save(child, relative.resolve(name), entries);
                }
            }
            entries.put(relative.resolve(name), contents);
        }
    }

    /** Returns the contents of an entry without reading it, or null if the server has changed it. */
    private byte[] knownContents(Path name, BasicFileAttributes attributes) {
        if (attributes.isDirectory()) {
            return DataImage.DIRECTORY;
        }
        boolean untouched = attributes.isRegularFile() && attributes.lastModifiedTime().equals(UNTOUCHED);
        return untouched ? restored.entries().get(name) : null;
    }

    private DirectoryHandle openData() throws IOException {
        try (DirectoryHandle own = DirectoryHandle.open(path)) {
            return own.enter(Path.of(DATA));
        }
    }

    /** Lets another server use this directory. */
    @Override
    public void close() {
        space.giveBack(this);
    }
}
