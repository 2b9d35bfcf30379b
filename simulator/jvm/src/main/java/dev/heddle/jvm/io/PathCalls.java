package dev.heddle.jvm.io;

import dev.heddle.jvm.files.Directory;
import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.Inode;
import dev.heddle.jvm.files.Location;
import dev.heddle.jvm.files.NativeBytes;
import dev.heddle.jvm.files.SymbolicLink;
import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.rewriting.Intercept;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The system calls through which {@code java.nio.file} opens, names and lists files. Each path is passed as the address
 * of a string.
 */
public final class PathCalls {
    static final String CALL = "sun.nio.fs.UnixNativeDispatcher.";

    private static final int ACCESS_BITS = 3;
    private static final int WRITE_ONLY = Unix.constant("O_WRONLY", 0);
    private static final int READ_ONLY = Unix.constant("O_RDONLY", 0);
    private static final int NO_FOLLOW = Unix.constant("O_NOFOLLOW", 0);
    private static final int REMOVE_DIRECTORY = Unix.constant("AT_REMOVEDIR", 0);

    /** A descriptor that stands for the working directory. */
    static final int NO_DIRECTORY = -1;

    private static final Map<StandardOpenOption, Integer> FLAGS = new EnumMap<>(Map.of(
            StandardOpenOption.APPEND, Unix.constant("O_APPEND", 0),
            StandardOpenOption.CREATE, Unix.constant("O_CREAT", 0),
            StandardOpenOption.CREATE_NEW, Unix.constant("O_EXCL", 0),
            StandardOpenOption.TRUNCATE_EXISTING, Unix.constant("O_TRUNC", 0),
            StandardOpenOption.SYNC, Unix.constant("O_SYNC", 0) | Unix.constant("O_DSYNC", 0)));

    private static final int COPY_BYTES = 1 << 16;

    private PathCalls() {}

    public static boolean usesFiles() {
        return Descriptors.usesFiles();
    }

    public static boolean isSimulated(int descriptor) {
        return Descriptors.isSimulated(descriptor);
    }

    /**
     * Returns the location of a path.
     *
     * @param directory the descriptor of the directory against which a relative path is resolved, or a negative number
     */
    static Location locate(int directory, long path, boolean follow) throws ErrnoException {
        Directory base = isSimulated(directory) ? Descriptors.file(directory).location().asDirectory() : null;
        return Descriptors.files().locate(base, Unix.text(path), follow);
    }

    private static Location name(long path) throws ErrnoException {
        return locate(NO_DIRECTORY, path, false);
    }

    /**
     * Returns the message for an error number. The JDK's method ignores its argument, and describes the last real
     * error.
     */
    @Intercept.Native(value = CALL + "strerror", when = "usesFiles")
    public static byte[] errorText(int number) {
        return Unix.bytes(Stream.of(Errno.values()).filter(errno -> Unix.number(errno) == number)
                .map(errno -> errno.text).findFirst().orElse("Unknown error " + number));
    }

    // ---- descriptors ----

    public static boolean opensSimulated(long path, int flags) {
        return usesFiles() && ((flags & ACCESS_BITS) != READ_ONLY
                || Descriptors.readsSimulated(Unix.text(path)));
    }

    @Intercept.Native(value = CALL + "open0", when = "opensSimulated")
    public static int open(long path, int flags, int permissions) throws Exception {
        return openAt(NO_DIRECTORY, path, flags, permissions);
    }

    @Intercept.Native(value = CALL + "openat0", when = "usesFiles")
    public static int openAt(int directory, long path, int flags, int permissions) throws Exception {
        Set<StandardOpenOption> options = EnumSet.noneOf(StandardOpenOption.class);
        FLAGS.keySet().stream().filter(option -> (flags & FLAGS.get(option)) != 0).forEach(options::add);
        if ((flags & ACCESS_BITS) != WRITE_ONLY) {
            options.add(StandardOpenOption.READ);
        }
        if ((flags & ACCESS_BITS) != READ_ONLY) {
            options.add(StandardOpenOption.WRITE);
        }
        boolean follow = (flags & NO_FOLLOW) == 0 && !options.contains(StandardOpenOption.CREATE_NEW);
        int descriptor = Unix.ask(
                () -> Descriptors.add(Descriptors.files().open(locate(directory, path, follow), options, permissions)));
        if (options.contains(StandardOpenOption.WRITE)) {
            AccessInstructions.openedForWriting();
        }
        return descriptor;
    }

    @Intercept.Native(value = CALL + "dup", when = "isSimulated")
    public static int duplicate(int descriptor) throws Exception {
        return Unix.ask(() -> Descriptors.add(Descriptors.file(descriptor)));
    }

    @Intercept.Native(value = {CALL + "close0", "java.io.FileCleanable.cleanupClose0"}, when = "isSimulated")
    public static void close(int descriptor) {
        Descriptors.close(descriptor);
    }

    // ---- copying ----

    @Intercept.Native(value = CALL + "read0", when = "isSimulated")
    public static int read(int descriptor, long address, int length) throws Exception {
        return Math.max(0, Unix.ask(() -> Descriptors.read(descriptor, NativeBytes.at(address, length))));
    }

    @Intercept.Native(value = CALL + "write0", when = "isSimulated")
    public static int write(int descriptor, long address, int length) throws Exception {
        return Unix.ask(() -> Descriptors.write(descriptor, NativeBytes.at(address, length)));
    }

    /** Makes the JDK copy through {@link #copy}. */
    @Intercept.Body(value = "sun.nio.fs.LinuxFileSystem.directCopy|sun.nio.fs.BsdFileSystem.directCopy",
            when = "usesFiles")
    public static int copyInKernel() {
        return ChannelCalls.UNSUPPORTED_CASE;
    }

    /**
     * Copies the remaining bytes of a file.
     *
     * @param source may be the real descriptor of a jar
     */
    @Intercept.Native(value = "sun.nio.fs.UnixFileSystem.bufferedCopy0", when = "isSimulated")
    public static void copy(int target, int source) throws Exception {
        FileDescriptor descriptor = new FileDescriptor();
        Descriptors.assign(descriptor, source);
        // The stream is not closed, because the caller owns the descriptor.
        InputStream in = new FileInputStream(descriptor);
        byte[] buffer = new byte[COPY_BYTES];
        for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
            ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, count);
            Unix.run(() -> Descriptors.writeFully(target, bytes));
        }
    }

    // ---- names ----

    @Intercept.Native(value = CALL + "mkdir0", when = "usesFiles")
    public static void createDirectory(long path, int permissions) throws Exception {
        Unix.run(() -> Descriptors.files().createDirectory(name(path), permissions));
    }

    @Intercept.Native(value = CALL + "symlink0", when = "usesFiles")
    public static void createSymbolicLink(long target, long path) throws Exception {
        Unix.run(() -> Descriptors.files().createSymbolicLink(name(path), Unix.text(target)));
    }

    @Intercept.Native(value = CALL + "link0", when = "usesFiles")
    public static void link(long existing, long path) throws Exception {
        Unix.run(() -> Descriptors.files().link(name(existing).existing(), name(path)));
    }

    @Intercept.Native(value = CALL + "unlink0", when = "usesFiles")
    public static void remove(long path) throws Exception {
        removeAt(NO_DIRECTORY, path, 0);
    }

    @Intercept.Native(value = CALL + "rmdir0", when = "usesFiles")
    public static void removeDirectory(long path) throws Exception {
        removeAt(NO_DIRECTORY, path, REMOVE_DIRECTORY);
    }

    @Intercept.Native(value = CALL + "unlinkat0", when = "usesFiles")
    public static void removeAt(int directory, long path, int flags) throws Exception {
        Unix.run(() -> Descriptors.files().remove(locate(directory, path, false), flags == REMOVE_DIRECTORY));
    }

    @Intercept.Native(value = CALL + "rename0", when = "usesFiles")
    public static void move(long from, long to) throws Exception {
        moveAt(NO_DIRECTORY, from, NO_DIRECTORY, to);
    }

    @Intercept.Native(value = CALL + "renameat0", when = "usesFiles")
    public static void moveAt(int fromDirectory, long from, int toDirectory, long to) throws Exception {
        Unix.run(() -> Descriptors.files().move(locate(fromDirectory, from, false), locate(toDirectory, to, false)));
    }

    @Intercept.Native(value = CALL + "readlink0", when = "usesFiles")
    public static byte[] readLink(long path) throws Exception {
        return Unix.ask(() -> {
            Inode inode = name(path).existing();
            Errno.EINVAL.raiseIf(!(inode instanceof SymbolicLink));
            return Unix.bytes(((SymbolicLink) inode).target);
        });
    }

    @Intercept.Native(value = CALL + "realpath0", when = "usesFiles")
    public static byte[] realPath(long path) throws Exception {
        return Unix.ask(() -> {
            Location at = locate(NO_DIRECTORY, path, true);
            at.existing();
            return Unix.bytes(at.realPath());
        });
    }

    /** Fails with {@code ENOTSUP} for special files and extended attributes. */
    @Intercept.Native(value = {CALL + "mknod0", CALL + "fsetxattr0", CALL + "fremovexattr0"}, when = "usesFiles")
    public static void unsupported() throws Exception {
        Unix.run(() -> Errno.ENOTSUP.raiseIf(true));
    }

    /** Like {@link #unsupported}, for calls with a result. If macOS cannot clone a file, the JDK copies it. */
    @Intercept.Native(value = {CALL + "fgetxattr0", "sun.nio.fs.BsdNativeDispatcher.clonefile0?"}, when = "usesFiles")
    public static int unsupportedQuery() throws Exception {
        unsupported();
        return 0;
    }

    @Intercept.Native(value = CALL + "flistxattr", when = "usesFiles")
    public static int listExtendedAttributes() {
        return 0;
    }

    // ---- listing: a directory stream is identified by its negated descriptor ----

    public static boolean isListing(long listing) {
        return listing < 0;
    }

    @Intercept.Native(value = CALL + "opendir0", when = "usesFiles")
    public static long openListing(long path) throws Exception {
        return listingOf(open(path, READ_ONLY, 0));
    }

    @Intercept.Native(value = CALL + "fdopendir", when = "isSimulated")
    public static long listingOf(int descriptor) throws Exception {
        Unix.run(() -> Descriptors.file(descriptor).location().asDirectory());
        return -descriptor;
    }

    @Intercept.Native(value = CALL + "readdir0", when = "isListing")
    public static byte[] nextName(long listing) throws Exception {
        return Unix.ask(() -> Unix.bytes(Descriptors.file((int) -listing).nextName()));
    }

    @Intercept.Native(value = CALL + "closedir", when = "isListing")
    public static void closeListing(long listing) {
        close((int) -listing);
    }
}
