package dev.heddle.jvm.io;

import dev.heddle.jvm.files.Directory;
import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.Inode;
import dev.heddle.jvm.files.Location;
import dev.heddle.jvm.files.RegularFile;
import dev.heddle.jvm.files.SimulatedFileSystem;
import dev.heddle.jvm.files.SymbolicLink;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import java.util.List;
import java.util.Map;

/** The system calls through which {@code java.nio.file} reads and sets file attributes. */
public final class AttributeCalls {
    private static final String CALL = PathCalls.CALL;
    private static final int NO_DIRECTORY = PathCalls.NO_DIRECTORY;
    private static final int NO_FOLLOW = Unix.constant("AT_SYMLINK_NOFOLLOW", 0);

    /** The calls and constants that only macOS has. */
    private static final String BSD_CALL = "sun.nio.fs.BsdNativeDispatcher.";
    private static final int BSD_NO_FOLLOW = Unix.constant("FSOPT_NOFOLLOW", 0);
    private static final int BSD_ACCESSED = Unix.constant("ATTR_CMN_ACCTIME", 0);
    private static final int BSD_MODIFIED = Unix.constant("ATTR_CMN_MODTIME", 0);

    private static final String MOUNT_POINT = "/";

    /** The id of the only user and the only group. */
    private static final int OWNER = 1000;

    private static final int BLOCK_BYTES = 4096;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private AttributeCalls() {}

    public static boolean usesFiles() {
        return Descriptors.usesFiles();
    }

    public static boolean readsSimulated(long path) {
        return usesFiles() && Descriptors.readsSimulated(Unix.text(path));
    }

    public static boolean isSimulated(int descriptor) {
        return Descriptors.isSimulated(descriptor);
    }

    private static Location at(int directory, long path, int flags) throws ErrnoException {
        Location at = PathCalls.locate(directory, path, (flags & NO_FOLLOW) == 0);
        at.existing();
        return at;
    }

    private static Location at(long path) throws ErrnoException {
        return at(NO_DIRECTORY, path, 0);
    }

    private static Location opened(int descriptor) throws ErrnoException {
        return Descriptors.file(descriptor).location();
    }

    // ---- reading ----

    @Intercept.Native(value = CALL + "stat0", when = "readsSimulated")
    public static int statOrError(long path, Object attributes) {
        return Unix.errorOf(() -> describe(at(path).inode(), attributes));
    }

    @Intercept.Native(value = CALL + "lstat0", when = "readsSimulated")
    public static void statLink(long path, Object attributes) throws Exception {
        statAt(NO_DIRECTORY, path, NO_FOLLOW, attributes);
    }

    @Intercept.Native(value = CALL + "fstatat0", when = "usesFiles")
    public static void statAt(int directory, long path, int flags, Object attributes) throws Exception {
        Unix.run(() -> describe(at(directory, path, flags).inode(), attributes));
    }

    @Intercept.Native(value = CALL + "fstat0", when = "isSimulated")
    public static void statOpen(int descriptor, Object attributes) throws Exception {
        Unix.run(() -> describe(opened(descriptor).inode(), attributes));
    }

    private static int mode(Inode inode) {
        if (inode instanceof RegularFile) {
            return inode.permissions | 0100000;
        } else if (inode instanceof Directory) {
            return inode.permissions | 0040000;
        }
        return inode.permissions | (inode instanceof SymbolicLink ? 0120000 : 0020000);
    }

    private static void describe(Inode inode, Object attributes) {
        setInt(attributes, "st_mode", mode(inode));
        setInt(attributes, "st_nlink", inode.links());
        setInt(attributes, "st_uid", OWNER);
        setInt(attributes, "st_gid", OWNER);
        setLong(attributes, "st_ino", inode.number());
        setLong(attributes, "st_size", inode.size());
        setTime(attributes, "st_atime", inode.accessedNanos);
        setTime(attributes, "st_mtime", inode.modifiedNanos);
        setTime(attributes, "st_ctime", inode.modifiedNanos);
        setTime(attributes, "st_birthtime", inode.createdNanos);
    }

    private static void setTime(Object struct, String field, long nanos) {
        setLong(struct, field + "_sec", Math.floorDiv(nanos, NANOS_PER_SECOND));
        setLong(struct, field + "_nsec", Math.floorMod(nanos, NANOS_PER_SECOND));
    }

    private static void setInt(Object struct, String field, int value) {
        Memory.UNSAFE.putInt(struct, Memory.offset(struct.getClass(), field), value);
    }

    private static void setLong(Object struct, String field, long value) {
        Memory.UNSAFE.putLong(struct, Memory.offset(struct.getClass(), field), value);
    }

    @Intercept.Native(value = CALL + "access0", when = "readsSimulated")
    public static int accessError(long path, int bits) {
        return Unix.errorOf(() -> requireAccess(path, bits));
    }

    private static void requireAccess(long path, int bits) throws ErrnoException {
        Errno.EACCES.raiseIf(!at(path).inode().allows(bits << FileCalls.OWNER_SHIFT));
    }

    /** Keeps the JDK from getting the real descriptor of a jar, through which it would change the real attributes. */
    @Intercept.BeforeBody("sun.nio.fs.UnixPath.openForAttributeAccess")
    public static void beforeOpeningAttributes(Object path) {
        if (usesFiles()) {
            Unix.errorOf(() -> Descriptors.files().locate(path.toString(), true).existing().beforeChange());
        }
    }

    // ---- permissions and owners ----

    @Intercept.Native(value = CALL + "chmod0", when = "usesFiles")
    public static void permit(long path, int permissions) throws Exception {
        permitAt(NO_DIRECTORY, path, permissions, 0);
    }

    @Intercept.Native(value = CALL + "fchmodat0", when = "usesFiles")
    public static void permitAt(int directory, long path, int permissions, int flags) throws Exception {
        Unix.run(() -> permit(at(directory, path, flags), permissions));
    }

    @Intercept.Native(value = CALL + "fchmod0", when = "isSimulated")
    public static void permitOpen(int descriptor, int permissions) throws Exception {
        Unix.run(() -> permit(opened(descriptor), permissions));
    }

    private static void permit(Location at, int permissions) {
        at.inode().beforeChange().permissions = permissions & 07777;
        at.modified();
    }

    /** Accepts any owner without recording it, because the machine has only one user. */
    @Intercept.Native(value = {CALL + "chown0", CALL + "lchown0"}, when = "usesFiles")
    public static void setOwner(long path) throws Exception {
        Unix.run(() -> at(NO_DIRECTORY, path, NO_FOLLOW));
    }

    @Intercept.Native(value = CALL + "fchown0", when = "isSimulated")
    public static void setOwnerOfOpen(int descriptor) throws Exception {
        Unix.run(() -> opened(descriptor));
    }

    @Intercept.Native(value = {CALL + "getpwuid", CALL + "getgrgid"}, when = "usesFiles")
    public static byte[] ownerName() {
        return Unix.bytes(System.getProperty("user.name"));
    }

    @Intercept.Native(value = {CALL + "getpwnam0", CALL + "getgrnam0"}, when = "usesFiles")
    public static int ownerNumber(long name) {
        return Unix.text(name).equals(System.getProperty("user.name")) ? OWNER : -1;
    }

    // ---- times ----

    @Intercept.Native(value = CALL + "utimensat0", when = "usesFiles")
    public static void setTimesAt(int directory, long path, long accessedNanos, long modifiedNanos, int flags)
            throws Exception {
        Unix.run(() -> setTimes(at(directory, path, flags), accessedNanos, modifiedNanos));
    }

    @Intercept.Native(value = CALL + "futimens0", when = "isSimulated")
    public static void setTimesOfOpen(int descriptor, long accessedNanos, long modifiedNanos) throws Exception {
        Unix.run(() -> setTimes(opened(descriptor), accessedNanos, modifiedNanos));
    }

    /** Sets the selected times on macOS. Ignores the creation time, as the JDK does on Linux. */
    @Intercept.Native(value = BSD_CALL + "setattrlist0?", when = "usesFiles")
    public static void setSelectedTimes(long path, int selected, long modifiedNanos, long accessedNanos,
            long createdNanos, long options) throws Exception {
        int flags = (options & BSD_NO_FOLLOW) == 0 ? 0 : NO_FOLLOW;
        Unix.run(() -> setSelectedTimes(at(NO_DIRECTORY, path, flags), selected, modifiedNanos, accessedNanos));
    }

    @Intercept.Native(value = BSD_CALL + "fsetattrlist0?", when = "isSimulated")
    public static void setSelectedTimesOfOpen(int descriptor, int selected, long modifiedNanos, long accessedNanos)
            throws Exception {
        Unix.run(() -> setSelectedTimes(opened(descriptor), selected, modifiedNanos, accessedNanos));
    }

    private static void setSelectedTimes(Location at, int selected, long modifiedNanos, long accessedNanos) {
        if ((selected & BSD_ACCESSED) != 0) {
            setTimes(at, accessedNanos, at.inode().modifiedNanos);
        }
        if ((selected & BSD_MODIFIED) != 0) {
            setTimes(at, at.inode().accessedNanos, modifiedNanos);
        }
    }

    private static void setTimes(Location at, long accessedNanos, long modifiedNanos) {
        at.inode().beforeChange().accessedNanos = accessedNanos;
        at.inode().modifiedNanos = modifiedNanos;
        at.modified();
    }

    // ---- the disk ----

    @Intercept.Native(value = CALL + "statvfs0", when = "usesFiles")
    public static void describeDisk(long path, Object attributes) throws Exception {
        Unix.run(() -> at(path));
        setLong(attributes, "f_frsize", BLOCK_BYTES);
        setLong(attributes, "f_blocks", SimulatedFileSystem.TOTAL_BYTES / BLOCK_BYTES);
        setLong(attributes, "f_bfree", Descriptors.files().freeBytes() / BLOCK_BYTES);
        setLong(attributes, "f_bavail", Descriptors.files().freeBytes() / BLOCK_BYTES);
    }

    /** Returns the directory on which a file's disk is mounted. On Linux, the JDK works this out by itself. */
    @Intercept.Native(value = BSD_CALL + "getmntonname0?", when = "usesFiles")
    public static byte[] mountPoint(long path) throws Exception {
        Unix.run(() -> at(path));
        return Unix.bytes(MOUNT_POINT);
    }

    @Intercept.Body(value = "sun.nio.fs.LinuxFileSystem.getMountEntries|sun.nio.fs.BsdFileSystem.getMountEntries",
            when = "usesFiles")
    public static Object mounts() {
        Object mount = Memory.UNSAFE.allocateInstance(Unix.type("sun.nio.fs.UnixMountEntry"));
        Map<String, String> fields = Map.of("name", "/dev/sda1", "dir", MOUNT_POINT, "fstype", "ext4", "opts", "rw");
        fields.forEach((field, text) -> Memory.UNSAFE.putReference(
                mount, Memory.offset(mount.getClass(), field), Unix.bytes(text)));
        return List.of(mount);
    }
}
