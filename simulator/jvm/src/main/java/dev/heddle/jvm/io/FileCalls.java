package dev.heddle.jvm.io;

import dev.heddle.jvm.files.Directory;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.Inode;
import dev.heddle.jvm.files.Location;
import dev.heddle.jvm.files.RegularFile;
import dev.heddle.jvm.files.SimulatedFileSystem;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.Carrier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The native methods behind {@link File}. Most of them report failure through their return value. */
public final class FileCalls {
    private static final String ANY = "java.io.FileSystem.";
    private static final String UNIX = "java.io.UnixFileSystem.";

    /** The flags returned by {@link #attributes}. */
    private static final int EXISTS = 1;
    private static final int REGULAR = 2;
    private static final int DIRECTORY = 4;

    /** The shift, in bits, between the permissions for others and those for the owner. */
    static final int OWNER_SHIFT = 6;

    private static final int SPACE_TOTAL = 0;

    /** The path that native code uses. A subclass of {@link File} cannot change it. */
    private static final long PATH = Memory.offset(File.class, "path");

    private FileCalls() {}

    public static boolean usesFiles() {
        return Descriptors.usesFiles();
    }

    public static boolean readsSimulated(Object system, File file) {
        return Descriptors.readsSimulated(path(file));
    }

    private static String path(File file) {
        String path = (String) Memory.UNSAFE.getReference(file, PATH);
        return path.isEmpty() ? "." : path;
    }

    private static Location locate(File file, boolean follow) throws ErrnoException {
        return Descriptors.files().locate(path(file), follow);
    }

    private static Inode inode(File file) throws ErrnoException {
        return locate(file, true).existing();
    }

    private static <T> T orElse(T ifFailed, Unix.Query<T> query) {
        try {
            return query.run();
        } catch (ErrnoException failed) {
            return ifFailed;
        }
    }

    private static boolean succeeds(Unix.Command command) {
        return Unix.errorOf(command) == 0;
    }

    // ---- lookup ----

    @Intercept.Native(value = UNIX + "getBooleanAttributes0", when = "readsSimulated")
    public static int attributes(Object system, File file) {
        Inode inode = orElse(null, () -> inode(file));
        if (inode == null) {
            return 0;
        }
        return EXISTS | (inode instanceof RegularFile ? REGULAR : 0) | (inode instanceof Directory ? DIRECTORY : 0);
    }

    @Intercept.Native(value = ANY + "checkAccess", when = "readsSimulated")
    public static boolean allows(Object system, File file, int access) {
        return orElse(false, () -> inode(file).allows(access << OWNER_SHIFT));
    }

    @Intercept.Native(value = ANY + "getLastModifiedTime", when = "readsSimulated")
    public static long modifiedMillis(Object system, File file) {
        return orElse(0L, () -> TimeUnit.NANOSECONDS.toMillis(inode(file).modifiedNanos));
    }

    @Intercept.Native(value = ANY + "getLength", when = "readsSimulated")
    public static long length(Object system, File file) {
        return orElse(0L, () -> inode(file).size());
    }

    @Intercept.Native(value = ANY + "list", when = "usesFiles")
    public static String[] list(Object system, File directory) {
        return orElse(null,
                () -> Descriptors.files().list(locate(directory, true).asDirectory()).toArray(new String[0]));
    }

    @Intercept.Native(value = ANY + "getSpace", when = "usesFiles")
    public static long space(Object system, File file, int kind) {
        if (orElse(null, () -> inode(file)) == null) {
            return 0;
        }
        return kind == SPACE_TOTAL ? SimulatedFileSystem.TOTAL_BYTES : Descriptors.files().freeBytes();
    }

    /** Resolves the longest existing prefix of an absolute path, and appends the rest. */
    @Intercept.Native(value = UNIX + "canonicalize0", when = "usesFiles")
    public static String canonicalize(Object system, String path) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            String start = path.substring(0, end);
            Location at = orElse(null, () -> Descriptors.files().locate(start, true));
            if (at != null && at.inode() != null) {
                return Path.of(at.realPath() + "/" + path.substring(end)).normalize().toString();
            }
        }
        return Path.of(path).normalize().toString();
    }

    // ---- modification ----

    @Intercept.Native(value = ANY + "createFileExclusively", when = "usesFiles")
    public static boolean create(Object system, String path) throws IOException {
        return Unix.transfer(() -> {
            Location at = Descriptors.files().locate(path, false);
            if (at.inode() == null) {
                Descriptors.files().open(at, Set.of(StandardOpenOption.CREATE_NEW), 0666);
            }
            return at.inode() == null;
        });
    }

    @Intercept.Native(value = ANY + "createDirectory", when = "usesFiles")
    public static boolean createDirectory(Object system, File directory) {
        return succeeds(() -> Descriptors.files().createDirectory(locate(directory, false), 0777));
    }

    @Intercept.Native(value = UNIX + "delete0", when = "usesFiles")
    public static boolean delete(Object system, File file) {
        return succeeds(() -> {
            Location at = locate(file, false);
            Descriptors.files().remove(at, at.inode() instanceof Directory);
        });
    }

    @Intercept.Native(value = UNIX + "rename0", when = "usesFiles")
    public static boolean rename(Object system, File from, File to) {
        return succeeds(() -> Descriptors.files().move(locate(from, false), locate(to, false)));
    }

    @Intercept.Native(value = ANY + "setLastModifiedTime", when = "usesFiles")
    public static boolean setModified(Object system, File file, long millis) {
        return succeeds(() -> inode(file).beforeChange().modifiedNanos = TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Intercept.Native(value = ANY + "setPermission", when = "usesFiles")
    public static boolean permit(Object system, File file, int access, boolean enable, boolean ownerOnly) {
        int bits = access * (ownerOnly ? 0100 : 0111);
        return succeeds(() -> {
            Inode inode = inode(file).beforeChange();
            inode.permissions = enable ? inode.permissions | bits : inode.permissions & ~bits;
        });
    }

    @Intercept.Native(value = ANY + "setReadOnly", when = "usesFiles")
    public static boolean setReadOnly(Object system, File file) {
        return permit(system, file, Inode.WRITE >> OWNER_SHIFT, false, false);
    }

    @Intercept.Body(value = "java.io.File.deleteOnExit", when = "usesFiles")
    public static void deleteOnExit(File file) {
        Carrier.current().dependsOnProcess();
        SimulatedProcess.fileOwner().shutdownHooks().deleteAfterwards(new File(path(file)));
    }
}
