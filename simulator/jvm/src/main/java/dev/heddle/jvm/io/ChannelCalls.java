package dev.heddle.jvm.io;

import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.MappedMemory;
import dev.heddle.jvm.files.NativeBytes;
import dev.heddle.jvm.files.OpenFile;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/** The system calls behind {@link FileChannel} and {@link java.nio.MappedByteBuffer}. */
public final class ChannelCalls {
    /** The return value that tells the JDK to copy the bytes itself instead of using a kernel fast path. */
    static final int UNSUPPORTED_CASE = -6;

    private static final String UNIX = "sun.nio.ch.UnixFileDispatcherImpl.";
    /** The subclass that differs between Linux and macOS. */
    private static final String PLATFORM = "sun.nio.ch.FileDispatcherImpl.";
    private static final String MAPPING = "java.nio.MappedMemoryUtils.";

    /** The mapping modes, indexed by their JDK constants. */
    private static final List<FileChannel.MapMode> MODES =
            List.of(FileChannel.MapMode.READ_ONLY, FileChannel.MapMode.READ_WRITE, FileChannel.MapMode.PRIVATE);

    private ChannelCalls() {}

    public static boolean isSimulated(FileDescriptor descriptor) {
        return Descriptors.isSimulated(Descriptors.number(descriptor));
    }

    private static OpenFile file(FileDescriptor descriptor) throws ErrnoException {
        return Descriptors.file(Descriptors.number(descriptor));
    }

    // ---- reading and writing ----

    @Intercept.Native(value = UNIX + "read0", when = "isSimulated")
    public static int read(FileDescriptor from, long address, int length) throws IOException {
        return Unix.transfer(() -> Descriptors.read(Descriptors.number(from), NativeBytes.at(address, length)));
    }

    @Intercept.Native(value = UNIX + "pread0", when = "isSimulated")
    public static int readAt(FileDescriptor from, long address, int length, long position) throws IOException {
        return Descriptors.isDevice(Descriptors.number(from))
                ? read(from, address, length)
                : Unix.transfer(() -> file(from).read(position, NativeBytes.at(address, length)));
    }

    @Intercept.Native(value = UNIX + "write0", when = "isSimulated")
    public static int write(FileDescriptor to, long address, int length) throws IOException {
        return Unix.transfer(() -> Descriptors.write(Descriptors.number(to), NativeBytes.at(address, length)));
    }

    @Intercept.Native(value = UNIX + "pwrite0", when = "isSimulated")
    public static int writeAt(FileDescriptor to, long address, int length, long position) throws IOException {
        return Descriptors.isDevice(Descriptors.number(to))
                ? length
                : Unix.transfer(() -> file(to).write(position, NativeBytes.at(address, length)));
    }

    @Intercept.Native(value = UNIX + "readv0", when = "isSimulated")
    public static long scatter(FileDescriptor from, long vector, int count) throws IOException {
        long total = 0;
        for (ByteBuffer part : parts(vector, count)) {
            total += Math.max(0, Unix.transfer(() -> Descriptors.read(Descriptors.number(from), part)));
        }
        return total == 0 ? -1 : total;
    }

    @Intercept.Native(value = UNIX + "writev0", when = "isSimulated")
    public static long gather(FileDescriptor to, long vector, int count) throws IOException {
        List<ByteBuffer> parts = parts(vector, count);
        ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(all::put);
        return Unix.transfer(() -> Descriptors.write(Descriptors.number(to), all.flip()));
    }

    /** Returns the buffers of an array of {@code struct iovec}, each of which is an address and a length. */
    private static List<ByteBuffer> parts(long vector, int count) {
        ByteBuffer entries = NativeBytes.at(vector, count * 2 * Long.BYTES).order(ByteOrder.nativeOrder());
        List<ByteBuffer> parts = new ArrayList<>();
        while (entries.hasRemaining()) {
            parts.add(NativeBytes.at(entries.getLong(), (int) entries.getLong()));
        }
        return parts;
    }

    @Intercept.Native({PLATFORM + "transferTo0", PLATFORM + "transferFrom0?"})
    public static long transferInKernel() {
        return UNSUPPORTED_CASE;
    }

    @Intercept.Native(value = {UNIX + "force0", PLATFORM + "force0?"}, when = "isSimulated")
    public static int force(FileDescriptor descriptor) throws IOException {
        Unix.change(() -> file(descriptor).force());
        return 0;
    }

    // ---- position and size ----

    /**
     * Sets and returns the position of a file.
     *
     * @param position negative to leave the position as it is
     */
    @Intercept.Native(value = UNIX + "seek0", when = "isSimulated")
    public static long seek(FileDescriptor descriptor, long position) throws IOException {
        OpenFile file = Unix.transfer(() -> file(descriptor));
        if (position >= 0) {
            file.position = position;
        }
        return file.position;
    }

    @Intercept.Native(value = UNIX + "size0", when = "isSimulated")
    public static long size(FileDescriptor descriptor) throws IOException {
        return Unix.transfer(() -> file(descriptor).size());
    }

    @Intercept.Native(value = UNIX + "truncate0", when = "isSimulated")
    public static int resize(FileDescriptor descriptor, long size) throws IOException {
        Unix.change(() -> file(descriptor).resize(size));
        return 0;
    }

    @Intercept.Native(value = UNIX + "isOther0", when = "isSimulated")
    public static boolean isDevice(FileDescriptor descriptor) {
        return Descriptors.isDevice(Descriptors.number(descriptor));
    }

    /**
     * Returns the alignment that direct I/O needs. Like other writes, direct writes are not durable until they are
     * forced.
     */
    @Intercept.Native(value = UNIX + "setDirect0", when = "isSimulated")
    public static int useDirectIo() {
        return 4096;
    }

    // ---- locks: a machine runs one process at a time, so only the JDK's check within a process can fail ----

    @Intercept.Native(value = UNIX + "lock0", when = "isSimulated")
    public static int lock() {
        return 0;
    }

    @Intercept.Native(value = UNIX + "release0", when = "isSimulated")
    public static void unlock() {
        // The JDK has removed the lock from its table.
    }

    @Intercept.Read("sun.nio.ch.FileLockTable.lockMap")
    public static Object locksOfProcess(Object real) {
        return Descriptors.usesFiles()
                ? SimulatedProcess.fileOwner().singleton(FileLock.class, ConcurrentHashMap::new)
                : real;
    }

    /** Fills in a lock table key. */
    @Intercept.Native(value = "sun.nio.ch.FileKey.init", when = "isSimulated")
    public static void identify(FileDescriptor descriptor, long[] deviceAndInode) throws IOException {
        deviceAndInode[1] = Unix.transfer(() -> file(descriptor).location().inode().number());
    }

    // ---- mapping ----

    @Intercept.Native(value = UNIX + "map0", when = "isSimulated")
    public static long map(FileDescriptor descriptor, int mode, long position, long length) throws IOException {
        return Unix.transfer(() -> file(descriptor).map(position, length, MODES.get(mode)));
    }

    public static boolean beginsMapping(long address) {
        return MappedMemory.isSimulated(address);
    }

    /** Leaves the memory allocated, because it belongs to the file until the execution ends. */
    @Intercept.Native(value = UNIX + "unmap0", when = "beginsMapping")
    public static int unmap() {
        return 0;
    }

    public static boolean isMapped(long address) {
        return Descriptors.usesFiles() && Descriptors.files().maps(address);
    }

    public static boolean forcesMapped(FileDescriptor descriptor, long address) {
        return isMapped(address);
    }

    @Intercept.Body(value = MAPPING + "force", when = "forcesMapped")
    public static void forceMapped(FileDescriptor descriptor, long address, boolean isSync, long index, long length) {
        try {
            Unix.change(() -> Descriptors.files().forceMapped(address + index, length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Intercept.Body(value = MAPPING + "isLoaded", when = "isMapped")
    public static boolean isLoaded() {
        return true;
    }

    @Intercept.Body(value = {MAPPING + "load", MAPPING + "unload"}, when = "isMapped")
    public static void advise() {
        // The pages are always in memory.
    }
}
