package dev.heddle.jvm.files;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.disk.DiskPoint;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** An open file and its position. */
public final class OpenFile {
    /** The position of the next read or write, in bytes. */
    public long position;

    private final SimulatedFileSystem files;
    private final Location location;
    private final Set<StandardOpenOption> options;

    /** The remaining entries of a directory listing, or null if no listing has started. */
    private Iterator<String> listing;

    OpenFile(SimulatedFileSystem files, Location location, Set<StandardOpenOption> options) {
        this.files = files;
        this.location = location;
        this.options = options;
    }

    /** Returns the location at which the file was opened. */
    public Location location() {
        return location;
    }

    public long size() {
        return location.inode().size();
    }

    /** Reads at the file's own position, and advances it; see {@link #read(long, ByteBuffer)}. */
    public int read(ByteBuffer into) throws ErrnoException {
        int count = read(position, into);
        position += Math.max(0, count);
        return count;
    }

    /** Fills a buffer as far as possible. Returns the number of bytes, or -1 at the end of the file. */
    public int read(long at, ByteBuffer into) throws ErrnoException {
        Errno.EBADF.raiseIf(!options.contains(StandardOpenOption.READ));
        RegularFile file = regular();
        Errno.EIO.raiseIf(files.host.disk().failsRead());
        int before = into.position();
        file.content().read(at, into);
        return into.position() == before && into.hasRemaining() ? -1 : into.position() - before;
    }

    /** Writes all remaining bytes at the file's own position, and advances it. Returns the number of bytes. */
    public int write(ByteBuffer from) throws ErrnoException {
        int count = write(position, from);
        position = options.contains(StandardOpenOption.APPEND) ? size() : position + count;
        return count;
    }

    /** Writes all remaining bytes of a buffer, and returns the number written. */
    public int write(long wanted, ByteBuffer from) throws ErrnoException {
        Errno.EBADF.raiseIf(!options.contains(StandardOpenOption.WRITE));
        int count = from.remaining();
        long at = options.contains(StandardOpenOption.APPEND) ? size() : wanted;
        ByteBuffer written = from.duplicate();
        change(path -> Clause.of(Clause.Type.FILE_WRITE, "writes %s to %s",
                Secrets.mask(path, Excerpt.ofBytes(written)), path), at + count > size(),
                content -> content.write(at, from));
        return count;
    }

    /** Truncates the file, or extends it with zeros. */
    public void resize(long size) throws ErrnoException {
        Errno.EINVAL.raiseIf(size < 0 || !options.contains(StandardOpenOption.WRITE));
        change(path -> Clause.of(size == 0 ? "empties %s" : "resizes %s", path), false,
                content -> content.resize(size));
    }

    private void change(Function<String, Clause> words, boolean needsSpace, Consumer<FileContent> change)
            throws ErrnoException {
        RegularFile file = regular();
        String name = needsSpace ? "write to a file" : "resize a file";
        files.beforeWrite(name, needsSpace);
        files.writeBack.beforeChange(file);
        change.accept(file.content());
        file.modifiedNanos = files.host.clock().getAsLong();
        location.modified();
        location.noteWrite(words);
        files.host.disk().done(DiskPoint.Operation.WRITE, name);
        if (options.contains(StandardOpenOption.SYNC)) {
            force();
        }
    }

    /** Makes the file durable, together with its name. */
    public void force() throws ErrnoException {
        files.force(location.inode(), PageRange.ALL);
    }

    /** Maps a range of the file into native memory, and returns the address of the range. */
    public long map(long at, long length, FileChannel.MapMode mode) throws ErrnoException {
        RegularFile file = regular();
        FileContent content = file.content();
        if (mode == FileChannel.MapMode.PRIVATE) {
            MappedMemory copy = files.reserve(null, length);
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
            content.read(at, bytes);
            copy.write(0, bytes.array());
            return copy.address;
        }
        boolean writable = mode == FileChannel.MapMode.READ_WRITE;
        if (writable) {
            files.writeBack.beforeChange(file);
        }
        long end = at + length + FileContent.PAGE_BYTES;
        boolean fits = content.memory() != null && content.memory().capacity >= end;
        content.map(fits ? content.memory() : files.reserve(file, Math.max(end, size() + FileContent.PAGE_BYTES)), at,
                length, writable);
        return content.memory().address + at;
    }

    /** Returns the next entry name in a directory, or null after the last. */
    public String nextName() throws ErrnoException {
        Directory directory = location.asDirectory();
        if (listing == null) {
            listing = files.list(directory).iterator();
        }
        return listing.hasNext() ? listing.next() : null;
    }

    private RegularFile regular() throws ErrnoException {
        Errno.EISDIR.raiseIf(!(location.inode() instanceof RegularFile));
        return (RegularFile) location.inode();
    }
}
