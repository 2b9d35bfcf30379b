package dev.heddle.jvm.files;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.files.WriteAttempt.ShortWrite;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An open file and its position. */
public final class OpenFile {
    /** The names of changes, as calls. Stored schedules name a write that does not extend its file as a resize. */
    private static final String WRITE = "write to a file";
    private static final String RESIZE = "resize a file";

    /** The position of the next read or write, in bytes. */
    public long position;

    private final SimulatedFileSystem files;
    private final Location location;
    private final Set<StandardOpenOption> options;

    /** The remaining entries of a directory listing, or null if no listing has started. */
    private Iterator<String> listing;

    /** The previous write if an error has cut it short, or null. */
    private @Nullable ShortWrite shortWrite;

    /** The number of the file's failed syncs that precede this open file, or that it has reported. */
    private int knownFailedSyncs;

    OpenFile(SimulatedFileSystem files, Location location, Set<StandardOpenOption> options) {
        this.files = files;
        this.location = location;
        this.options = options;
        knownFailedSyncs = failedSyncs();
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

    /** Writes at the file's own position, and advances it; see {@link #write(long, ByteBuffer)}. */
    public int write(ByteBuffer from) throws ErrnoException {
        int count = write(position, from);
        position = options.contains(StandardOpenOption.APPEND) ? size() : position + count;
        return count;
    }

    /**
     * Writes the remaining bytes of a buffer, and returns the number written. That number is too low only after an
     * injected error, which the attempt to write the rest then reports.
     */
    public int write(long wanted, ByteBuffer from) throws ErrnoException {
        Errno.EBADF.raiseIf(!options.contains(StandardOpenOption.WRITE));
        RegularFile file = regular();
        long at = options.contains(StandardOpenOption.APPEND) ? size() : wanted;
        failIfCutShortAt(at);
        long end = at + from.remaining();
        String name = end > size() ? WRITE : RESIZE;
        Optional<ShortWrite> cut = new WriteAttempt(name, at, end, size()).admit(files.host.disk());
        shortWrite = cut.orElse(null);
        int count = (int) (cut.map(ShortWrite::end).orElse(end) - at);
        ByteBuffer written = from.slice(from.position(), count);
        change(file, path -> Clause.of(Clause.Type.FILE_WRITE, "writes %s to %s",
                Secrets.mask(path, Excerpt.ofBytes(written)), path), content -> content.write(at, written.duplicate()));
        from.position(from.position() + count);
        if (cut.isPresent()) {
            StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("stores only %s of %s", String.valueOf(count),
                    Quantity.of(end - at, "byte")));
        } else {
            files.host.disk().done(DiskPoint.Operation.WRITE, name, WriteAttempt.spansSectors(at, end));
        }
        forceIfSynchronous();
        return count;
    }

    private void failIfCutShortAt(long at) throws ErrnoException {
        ShortWrite previous = shortWrite;
        shortWrite = null;
        if (previous != null && previous.end() == at) {
            files.host.disk().failsAfterEarlierError();
            previous.error().raiseIf(true);
        }
    }

    /** Truncates the file, or extends it with zeros. */
    public void resize(long size) throws ErrnoException {
        Errno.EINVAL.raiseIf(size < 0 || !options.contains(StandardOpenOption.WRITE));
        RegularFile file = regular();
        files.beforeWrite(RESIZE, false);
        change(file, path -> Clause.of(size == 0 ? "empties %s" : "resizes %s", path), content -> content.resize(size));
        files.host.disk().done(DiskPoint.Operation.WRITE, RESIZE);
        forceIfSynchronous();
    }

    private void change(RegularFile file, Function<String, Clause> words, Consumer<FileContent> change) {
        files.writeBack.beforeChange(file);
        change.accept(file.content());
        file.modifiedNanos = files.host.clock().getAsLong();
        location.modified();
        location.noteWrite(words);
    }

    /** Returns true if each change is durable when its call returns. */
    public boolean isSynchronous() {
        return options.contains(StandardOpenOption.SYNC);
    }

    private void forceIfSynchronous() throws ErrnoException {
        if (isSynchronous()) {
            force();
        }
    }

    /** Makes the file durable, together with its name. */
    public void force() throws ErrnoException {
        force(PageRange.ALL);
    }

    /** Forces a range. Like Linux, reports dropped pages once to each open file, whichever one met the error. */
    void force(PageRange range) throws ErrnoException {
        boolean hasMissedFailure = knownFailedSyncs != failedSyncs();
        try {
            files.force(location.inode(), range);
        } finally {
            knownFailedSyncs = failedSyncs();
        }
        if (hasMissedFailure) {
            files.host.disk().failsAfterEarlierError();
        }
        Errno.EIO.raiseIf(hasMissedFailure);
    }

    private int failedSyncs() {
        return location.inode() instanceof RegularFile file ? file.failedSyncs : 0;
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
        file.mappedThrough = this;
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
