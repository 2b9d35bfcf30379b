package dev.heddle.lockstep;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The private directory of one server, with its data and its sockets. */
public final class ServerDirectory implements AutoCloseable {
    /** The name of the data directory. */
    public static final String DATA = "data";

    /** The modification time of a restored file. Any other time means that the server has written to the file. */
    private static final FileTime UNTOUCHED = FileTime.fromMillis(0);

    final ScratchSpace space;
    /** The file for the server's output, which only Heddle's user can open. */
    final Path log;

    private final Path path;
    private final Path data;
    private DataImage restored = DataImage.EMPTY;

    ServerDirectory(ScratchSpace space, Path path) throws IOException {
        this.space = space;
        log = Files.createTempFile(path.getParent(), "server", ".log");
        this.path = space.handOver(Files.createDirectory(path));
        data = space.handOver(Files.createDirectory(path.resolve(DATA)));
    }

    public Path path() {
        return path;
    }

    /** Returns a command that runs here, as the server's user and with the preloaded library. */
    public ProcessBuilder command(List<String> words) {
        return space.command(words).directory(path.toFile());
    }

    /** Restores the data directory from an image. Writes only the files that differ, which are usually few. */
    public void restore(DataImage image) throws IOException {
        Map<Path, BasicFileAttributes> present = list();
        List<Path> stale = present.keySet().stream().filter(name -> !image.entries().containsKey(name)
                || knownContents(name, present.get(name)) != image.entries().get(name))
                .sorted(Comparator.reverseOrder()).toList();
        for (Path name : stale) {
            Files.delete(data.resolve(name));
            present.remove(name);
        }
        restored = image;
        for (Map.Entry<Path, byte[]> entry : image.entries().entrySet()) {
            if (!present.containsKey(entry.getKey())) {
                create(data.resolve(entry.getKey()), entry.getValue());
            }
        }
    }

    private void create(Path file, byte[] contents) throws IOException {
        space.handOver(contents == DataImage.DIRECTORY
                ? Files.createDirectory(file)
                : Files.setLastModifiedTime(Files.write(file, contents, StandardOpenOption.CREATE_NEW), UNTOUCHED));
    }

    /** Returns the current contents of the data directory. No server may be running. */
    public DataImage save() throws IOException {
        SortedMap<Path, byte[]> entries = new TreeMap<>();
        for (Map.Entry<Path, BasicFileAttributes> entry : list().entrySet()) {
            Path file = data.resolve(entry.getKey());
            byte[] known = knownContents(entry.getKey(), entry.getValue());
            entries.put(entry.getKey(),
                    known != null ? known : Files.readAllBytes(Files.setLastModifiedTime(file, UNTOUCHED)));
        }
        restored = new DataImage(entries);
        return restored;
    }

    /** Returns the contents of an entry without reading it, or null if the server has changed it. */
    private byte[] knownContents(Path name, BasicFileAttributes attributes) {
        if (attributes.isDirectory()) {
            return DataImage.DIRECTORY;
        }
        return attributes.lastModifiedTime().equals(UNTOUCHED) ? restored.entries().get(name) : null;
    }

    private Map<Path, BasicFileAttributes> list() throws IOException {
        Map<Path, BasicFileAttributes> entries = new HashMap<>();
        Files.walkFileTree(data, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.equals(data) ? FileVisitResult.CONTINUE : visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                entries.put(file.subpath(data.getNameCount(), file.getNameCount()), attributes);
                return FileVisitResult.CONTINUE;
            }
        });
        return entries;
    }

    /** Lets another server use this directory. */
    @Override
    public void close() {
        space.giveBack(this);
    }
}
