package dev.heddle.lockstep;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An open directory in which no symbolic link is followed. Under root, a server's directories belong to a user whose
 * other processes can replace any entry at any time. Checking a path before using it would be a race, so each
 * operation names one entry of a directory that is already open, as with {@code openat(2)}.
 */
record DirectoryHandle(Path path, SecureDirectoryStream<Path> stream) implements AutoCloseable {

    /** Opens a directory whose path only Heddle's user can change. */
    @SuppressWarnings("StreamResourceLeak") // The handle closes the stream.
    static DirectoryHandle open(Path trusted) throws IOException {
        return new DirectoryHandle(trusted, (SecureDirectoryStream<Path>) Files.newDirectoryStream(trusted));
    }

    /** Opens a subdirectory. */
    DirectoryHandle enter(Path name) throws IOException {
        refuseLink(name);
        return new DirectoryHandle(path.resolve(name), stream.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS));
    }

    /** Returns the attributes of the entries, by name. May be called only once. */
    SortedMap<Path, BasicFileAttributes> list() throws IOException {
        SortedMap<Path, BasicFileAttributes> entries = new TreeMap<>();
        for (Path entry : stream) {
            entries.put(entry.getFileName(), view(entry.getFileName()).readAttributes());
        }
        return entries;
    }

    byte[] read(Path name) throws IOException {
        refuseLink(name);
        try (InputStream file = Channels.newInputStream(
                stream.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)))) {
            return file.readAllBytes();
        }
    }

    void setLastModifiedTime(Path name, FileTime time) throws IOException {
        view(name).setTimes(time, null, null);
    }

    /** Moves a file or a directory here, from an absolute path that only Heddle's user can change. */
    void moveIn(Path trusted, Path name) throws IOException {
        stream.move(trusted, stream, name);
    }

    /** Deletes a file, a link, or a directory with its contents. */
    void delete(Path name) throws IOException {
        if (!view(name).readAttributes().isDirectory()) {
            stream.deleteFile(name);
            return;
        }
        try (DirectoryHandle directory = enter(name)) {
            for (Path entry : directory.list().keySet()) {
                directory.delete(entry);
            }
        }
        stream.deleteDirectory(name);
    }

    /** Gives a clearer error than the operating system's, which speaks of too many levels of links. */
    private void refuseLink(Path name) throws IOException {
        if (view(name).readAttributes().isSymbolicLink()) {
            throw unexpectedLink(path.resolve(name));
        }
    }

    static IOException unexpectedLink(Path link) {
        return new IOException(link + " is a symbolic link, which Heddle does not follow in a server's directory");
    }

    private BasicFileAttributeView view(Path name) {
        return stream.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
