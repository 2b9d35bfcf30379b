package dev.heddle.jvm.io;

import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.jvm.files.Device;
import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.OpenFile;
import dev.heddle.jvm.files.SimulatedFileSystem;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.statics.RandomBits;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The descriptors of simulated files. Their numbers are higher than the operating system's, so a native method that
 * is not intercepted fails instead of reaching a real file.
 */
public final class Descriptors {
    /**
     * The lowest descriptor number. The devices come first. Their descriptors are never closed, because the JDK keeps
     * its source of random numbers open for all executions.
     */
    private static final int FIRST = 1 << 30;
    private static final int FIRST_OF_FILES = FIRST + Device.Source.values().length;

    private static final long NUMBER = Memory.offset(FileDescriptor.class, "fd");

    /** The open files of all simulations. */
    private static final Map<Integer, OpenFile> OPEN = new ConcurrentHashMap<>();

    private static final AtomicInteger OPENED = new AtomicInteger();

    private Descriptors() {}

    /** Returns true if the calling code uses a simulated file system. */
    public static boolean usesFiles() {
        Carrier carrier = Carrier.current();
        return carrier != null && carrier.fileOwner() != null;
    }

    /** Returns true if the calling code reads this path from a simulated file system. */
    static boolean readsSimulated(String path) {
        return usesFiles() && !SimulatedProcess.fileOwner().machine().files().isLibrary(path);
    }

    /** Returns the file system of the calling code. Requires {@link #usesFiles} to be true. */
    static SimulatedFileSystem files() {
        requireAlive();
        Carrier carrier = Carrier.current();
        carrier.dependsOnProcess();
        return SimulatedProcess.fileOwner().machine().files();
    }

    /** Terminates the code of a node that crashed in an earlier operation. */
    private static void requireAlive() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && !thread.process().isAlive()) {
            throw new ProcessEnded();
        }
    }

    static boolean isSimulated(int number) {
        return number >= FIRST;
    }

    static int number(FileDescriptor descriptor) {
        return descriptor == null ? -1 : Memory.UNSAFE.getInt(descriptor, NUMBER);
    }

    static void assign(FileDescriptor descriptor, int number) {
        Memory.UNSAFE.putInt(descriptor, NUMBER, number);
    }

    /** Returns a new descriptor, which is closed when the calling process ends. */
    static int add(OpenFile file) {
        if (file.location().inode() instanceof Device device) {
            return FIRST + device.source.ordinal();
        }
        int number = FIRST_OF_FILES + Math.floorMod(OPENED.getAndIncrement(), Integer.MAX_VALUE - FIRST_OF_FILES);
        SimulatedProcess.fileOwner().releaseAtEnd(() -> close(number));
        OPEN.put(number, file);
        return number;
    }

    /** Closes a descriptor. The garbage collector may do so at any time, so this has no effect on the simulation. */
    static void close(int number) {
        Unsimulated.run(() -> OPEN.remove(number));
    }

    static OpenFile file(int number) throws ErrnoException {
        requireAlive();
        OpenFile file = isDevice(number) ? files().openDevice(device(number)) : OPEN.get(number);
        Errno.EBADF.raiseIf(file == null);
        return file;
    }

    /** Returns true if a descriptor belongs to a simulated file whose writes are also syncs. */
    static boolean isSynchronous(int number) {
        OpenFile file = OPEN.get(number);
        return file != null && file.isSynchronous();
    }

    static boolean isDevice(int number) {
        return number < FIRST_OF_FILES;
    }

    private static Device.Source device(int number) {
        return Device.Source.values()[number - FIRST];
    }

    /** Fills a buffer as far as possible. Returns the number of bytes, or -1 at the end of the file. */
    static int read(int number, ByteBuffer into) throws ErrnoException {
        if (!isDevice(number)) {
            return file(number).read(into);
        } else if (device(number) == Device.Source.NOTHING) {
            return -1;
        }
        byte[] bytes = new byte[into.remaining()];
        if (device(number) == Device.Source.RANDOM) {
            randomize(bytes);
        }
        into.put(bytes);
        return bytes.length;
    }

    private static void randomize(byte[] bytes) {
        Carrier carrier = Carrier.current();
        if (carrier != null) {
            new Random(RandomBits.draw(carrier)).nextBytes(bytes);
            return;
        }
        try (InputStream real = new FileInputStream("/dev/urandom")) {
            real.readNBytes(bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the remaining bytes of a buffer, and returns the number written. A disk error can make that too low. */
    static int write(int number, ByteBuffer from) throws ErrnoException {
        return isDevice(number) ? from.remaining() : file(number).write(from);
    }

    /** Writes all remaining bytes of a buffer, or fails. Like the JDK's native code, continues after a short write. */
    static void writeFully(int number, ByteBuffer from) throws ErrnoException {
        for (int left = from.remaining(); left > 0;) {
            left -= write(number, from);
        }
    }
}
