package dev.heddle.jvm.io;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.heddle.jvm.files.Directory;
import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.Location;
import dev.heddle.jvm.files.OpenFile;
import dev.heddle.jvm.files.SimulatedFileSystem;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.SyncWaits;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.Set;

/** The native methods of {@link FileInputStream}, {@link FileOutputStream} and {@link RandomAccessFile}. */
public final class StreamCalls {
    private static final String IN = "java.io.FileInputStream.";
    private static final String OUT = "java.io.FileOutputStream.";
    private static final String RANDOM = "java.io.RandomAccessFile.";

    /** The mode bits of a {@link RandomAccessFile}. */
    private static final int READ_WRITE = 2;
    private static final int SYNCHRONOUS = 4 | 8;

    private static final long APPENDS = Memory.offset(FileDescriptor.class, "append");

    // Public native methods are replaced entirely, so these fallbacks handle real files.
    private static final String DISPATCHER = "sun.nio.ch.FileDispatcherImpl";
    private static final MethodHandle REAL_SEEK =
            Unix.method(DISPATCHER, "seek0", MethodType.methodType(long.class, FileDescriptor.class, long.class));
    private static final MethodHandle REAL_SIZE =
            Unix.method(DISPATCHER, "size0", MethodType.methodType(long.class, FileDescriptor.class));
    private static final MethodHandle REAL_TRUNCATE =
            Unix.method(DISPATCHER, "truncate0", MethodType.methodType(int.class, FileDescriptor.class, long.class));
    private static final MethodHandle REAL_FORCE =
            Unix.method(DISPATCHER, "force0", MethodType.methodType(int.class, FileDescriptor.class, boolean.class));

    private StreamCalls() {}

    private static FileDescriptor descriptor(Object stream) {
        try {
            if (stream instanceof FileInputStream in) {
                return in.getFD();
            } else if (stream instanceof FileOutputStream out) {
                return out.getFD();
            }
            return stream instanceof RandomAccessFile file ? file.getFD() : (FileDescriptor) stream;
        } catch (IOException none) {
            return null;
        }
    }

    private static int number(Object stream) {
        return Descriptors.number(descriptor(stream));
    }

    /**
     * Returns true if an open file is simulated.
     *
     * @param stream a stream, a {@link RandomAccessFile} or a {@link FileDescriptor}
     */
    public static boolean isSimulated(Object stream) {
        return Descriptors.isSimulated(number(stream));
    }

    // ---- opening and closing ----

    public static boolean readsSimulated(Object stream, String path) {
        return Descriptors.readsSimulated(path);
    }

    public static boolean usesFiles() {
        return Descriptors.usesFiles();
    }

    public static boolean opensSimulated(Object file, String path, int mode) {
        return (mode & READ_WRITE) == 0 ? Descriptors.readsSimulated(path) : Descriptors.usesFiles();
    }

    @Intercept.Native(value = IN + "open0", when = "readsSimulated")
    public static void openInput(Object stream, String path) throws FileNotFoundException {
        open(stream, path, Set.of(READ));
    }

    @Intercept.Native(value = OUT + "open0", when = "usesFiles")
    public static void openOutput(Object stream, String path, boolean append) throws FileNotFoundException {
        open(stream, path, Set.of(WRITE, CREATE, append ? APPEND : TRUNCATE_EXISTING));
        Memory.UNSAFE.putBoolean(descriptor(stream), APPENDS, append);
    }

    @Intercept.Native(value = RANDOM + "open0", when = "opensSimulated")
    public static void openRandomAccess(Object file, String path, int mode) throws FileNotFoundException {
        Set<StandardOpenOption> options = (mode & READ_WRITE) == 0 ? EnumSet.of(READ) : EnumSet.of(READ, WRITE, CREATE);
        if ((mode & SYNCHRONOUS) != 0) {
            options.add(SYNC);
        }
        open(file, path, options);
    }

    private static void open(Object stream, String path, Set<StandardOpenOption> options)
            throws FileNotFoundException {
        try {
            SimulatedFileSystem files = Descriptors.files();
            Location at = files.locate(path, true);
            Errno.EISDIR.raiseIf(at.inode() instanceof Directory);
            Descriptors.assign(descriptor(stream), Descriptors.add(files.open(at, options, 0666)));
        } catch (ErrnoException e) {
            throw new FileNotFoundException(path + " (" + e.getMessage() + ")");
        }
    }

    @Intercept.Native(value = "java.io.FileDescriptor.close0", when = "isSimulated")
    public static void close(FileDescriptor descriptor) {
        Descriptors.close(Descriptors.number(descriptor));
        Descriptors.assign(descriptor, -1);
    }

    // ---- reading and writing ----

    @Intercept.Native(value = {IN + "read0", RANDOM + "read0"}, when = "isSimulated")
    public static int read(Object stream) throws IOException {
        byte[] one = new byte[1];
        return read(stream, one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Intercept.Native(value = {IN + "readBytes", RANDOM + "readBytes0"}, when = "isSimulated")
    public static int read(Object stream, byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer into = ByteBuffer.wrap(bytes, offset, length);
        return length == 0 ? 0 : Unix.transfer(() -> Descriptors.read(number(stream), into));
    }

    @Intercept.Native(value = {OUT + "write", RANDOM + "write0"}, when = "isSimulated")
    public static void write(Object stream, int oneByte) throws IOException {
        write(stream, new byte[] {(byte) oneByte}, 0, 1);
    }

    @Intercept.Native(value = {OUT + "writeBytes", RANDOM + "writeBytes0"}, when = "isSimulated")
    public static void write(Object stream, byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer from = ByteBuffer.wrap(bytes, offset, length);
        SyncCalls.awaitDiskIfSynchronous(number(stream));
        Unix.change(() -> Descriptors.writeFully(number(stream), from));
    }

    @Intercept.Body(value = "java.io.FileDescriptor.sync", when = "isSimulated")
    public static void sync(FileDescriptor descriptor) throws Throwable {
        try {
            if (isSimulated(descriptor)) {
                SyncWaits.awaitDisk();
                Unix.change(() -> Descriptors.file(number(descriptor)).force());
            } else {
                REAL_FORCE.invoke(descriptor, true);
            }
        } catch (IOException e) {
            throw (SyncFailedException) new SyncFailedException("sync failed").initCause(e);
        }
    }

    // ---- position and size ----

    private static OpenFile file(Object stream) throws IOException {
        return Unix.transfer(() -> Descriptors.file(number(stream)));
    }

    private static FileDescriptor real(Object stream) throws IOException {
        if (number(stream) < 0) {
            throw new IOException("Stream Closed");
        }
        return descriptor(stream);
    }

    @Intercept.Native(value = IN + "position0", when = "isSimulated")
    @Intercept.Body(value = RANDOM + "getFilePointer", when = "isSimulated")
    public static long position(Object stream) throws Throwable {
        return isSimulated(stream) ? file(stream).position : (long) REAL_SEEK.invokeExact(real(stream), -1L);
    }

    @Intercept.Native(value = IN + "length0", when = "isSimulated")
    @Intercept.Body(value = RANDOM + "length", when = "isSimulated")
    public static long length(Object stream) throws Throwable {
        return isSimulated(stream) ? file(stream).size() : (long) REAL_SIZE.invokeExact(real(stream));
    }

    @Intercept.Body(value = RANDOM + "setLength", when = "isSimulated")
    public static void setLength(Object file, long length) throws Throwable {
        long position = Math.min(position(file), length);
        if (isSimulated(file)) {
            Unix.change(() -> Descriptors.file(number(file)).resize(length));
            seek(file, position);
        } else {
            REAL_TRUNCATE.invoke(real(file), length);
            REAL_SEEK.invoke(real(file), position);
        }
    }

    @Intercept.Native(value = RANDOM + "seek0", when = "isSimulated")
    public static void seek(Object file, long position) throws IOException {
        Unix.change(() -> Errno.EINVAL.raiseIf(position < 0));
        file(file).position = position;
    }

    @Intercept.Native(value = IN + "skip0", when = "isSimulated")
    public static long skip(Object stream, long bytes) throws IOException {
        seek(stream, file(stream).position + bytes);
        return bytes;
    }

    @Intercept.Native(value = {IN + "available0", "sun.nio.ch.UnixFileDispatcherImpl.available0"},
            when = "isSimulated")
    public static int available(Object stream) throws IOException {
        return Descriptors.isDevice(number(stream))
                ? 0
                : Math.clamp(file(stream).size() - file(stream).position, 0, Integer.MAX_VALUE);
    }

    @Intercept.Native(value = IN + "isRegularFile0", when = "isSimulated")
    public static boolean isRegularFile(Object stream) {
        return !Descriptors.isDevice(number(stream));
    }
}
