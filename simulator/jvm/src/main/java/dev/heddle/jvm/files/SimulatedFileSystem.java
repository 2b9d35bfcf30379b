package dev.heddle.jvm.files;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files of one machine in one execution. They outlive its processes.
 *
 * <p>The real machine's files are visible under their real names, and are never changed. The directories
 * {@code /proc} and {@code /sys} describe the real machine, so they are empty.
 */
public final class SimulatedFileSystem {
    /** The size of the disk. */
    public static final long TOTAL_BYTES = 500L << 30;
    /** The names of changes, as calls. */
    private static final String CREATE = "create a file";
    private static final String DELETE = "delete a file";
    private static final String RENAME = NodeDisk.RENAME;
    private static final String FORCE = "force a file";

    /** The permission bits that are cleared for new files. */
    private static final int UMASK = 022;

    private static final String WORKING_DIRECTORY = MachinePaths.LOCAL.workingDirectory();
    private static final String JDK = System.getProperty("java.home") + "/";

    /**
     * The environment of a file system.
     *
     * @param faults returns the disk whose faults affect the running code
     * @param clock the wall clock, in nanoseconds since 1970-01-01T00:00:00Z
     * @param trueClock a clock without skew, in nanoseconds
     * @param outside runs code that has to see the real files
     */
    public record Host(Supplier<NodeDisk> faults, LongSupplier clock, LongSupplier trueClock,
            Consumer<Runnable> outside) {
        NodeDisk disk() {
            return faults.get();
        }
    }

    final Host host;
    final WriteBack writeBack;

    /** The timestamp reported for all real files. */
    final long installedNanos;

    private final long seed;
    private final RealFiles real = new RealFiles(this);
    private final Directory root;
    private final List<MappedMemory> memories = new ArrayList<>();
    private final List<RegularFile> mappedFiles = new ArrayList<>();
    private long createdFiles;
    private long deviceFiles;

    /**
     * @param seed determines the order of listings
     * @param installedNanos the timestamp of preexisting files
     */
    public SimulatedFileSystem(Host host, long seed, long installedNanos) {
        this.host = host;
        this.seed = seed;
        this.installedNanos = installedNanos;
        writeBack = new WriteBack(host.trueClock);
        root = real.directory(Path.of("/"));
        root.links = 1;
        Directory devices = addEmpty(root, "dev");
        Device.BY_NAME.forEach((name, source) -> devices.set(name, real.shown(new Device(source), null, 0666)));
        addEmpty(devices, "shm");
        addEmpty(addEmpty(addEmpty(root, "proc"), "self"), "fd");
        addEmpty(root, "sys");
    }

    private Directory addEmpty(Directory parent, String name) {
        Directory directory = real.shown(new Directory(real), null, 0755);
        parent.set(name, directory);
        return directory;
    }

    long nextDeviceNumber() {
        return Integer.MAX_VALUE - ++deviceFiles;
    }

    // ---- lookup ----

    /** Returns the location of a path; see {@link #locate(Directory, String, boolean)}. */
    public Location locate(String path, boolean follow) throws ErrnoException {
        return locate(null, path, follow);
    }

    /**
     * Returns the location of a path.
     *
     * @param base the directory against which a relative path is resolved, or null for the working directory
     * @param follow true if a symbolic link at the end of the path is followed too
     */
    public Location locate(Directory base, String path, boolean follow) throws ErrnoException {
        Errno.ENOENT.raiseIf(path.isEmpty());
        Location at;
        if (path.startsWith("/")) {
            at = Location.of(root, root, path, follow);
        } else if (base == null) {
            at = Location.of(root, root, WORKING_DIRECTORY + "/" + path, follow);
        } else {
            at = Location.of(root, base, path, follow);
        }
        at.noteIfTested();
        return at;
    }

    /**
     * Returns true if a path resolves to unchanged code: a jar, a class, or a JDK file. Such a file is read from
     * the real machine, because the JDK keeps it open for longer than an execution.
     */
    public boolean isLibrary(String path) {
        if (!path.endsWith(".jar") && !path.endsWith(".class") && !path.startsWith(JDK)) {
            return false;
        }
        try {
            return locate(path, true).inode() instanceof RegularFile file && file.origin != null && !file.changed
                    && real.leadsTo(path, file.origin);
        } catch (ErrnoException missing) {
            return false;
        }
    }

    /**
     * Returns the names in a directory. As on ext4, their order is determined by a hash that differs between machines.
     */
    public List<String> list(Directory directory) throws ErrnoException {
        Errno.EACCES.raiseIf(!directory.allows(Inode.READ));
        return directory.names().stream()
                .sorted(Comparator.comparingLong(name -> Mix64.mix(seed, name.hashCode()))).toList();
    }

    // ---- changing names ----

    /** Opens a file, and creates it if the options say so. */
    public OpenFile open(Location at, Set<StandardOpenOption> options, int permissions) throws ErrnoException {
        boolean writes = options.contains(StandardOpenOption.WRITE);
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || (options.contains(StandardOpenOption.CREATE) && at.inode() == null)) {
            RegularFile created = create(at, new RegularFile(real, 0), permissions & ~UMASK);
            return new OpenFile(this, new Location(at.directory(), at.name(), created), options);
        }
        Inode inode = at.existing();
        Errno.ELOOP.raiseIf(inode instanceof SymbolicLink);
        Errno.EISDIR.raiseIf(writes && inode instanceof Directory);
        Errno.EACCES.raiseIf(!inode.allows(
                (writes ? Inode.WRITE : 0) | (options.contains(StandardOpenOption.READ) ? Inode.READ : 0)));
        OpenFile file = new OpenFile(this, at, options);
        if (writes && inode instanceof RegularFile) {
            inode.beforeChange();
            if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
                file.resize(0);
            } else if (options.contains(StandardOpenOption.READ)) {
                at.noteSilentUse();
            }
        } else if (inode instanceof RegularFile regular && regular.origin == null) {
            at.note(path -> Clause.of("opens %s (%s)", path, Quantity.of(inode.size(), "byte")));
        }
        return file;
    }

    /** Opens an unnamed device. */
    public OpenFile openDevice(Device.Source source) {
        return new OpenFile(this, new Location(root, "dev", new Device(source)), Set.of());
    }

    public void createDirectory(Location at, int permissions) throws ErrnoException {
        create(at, new Directory(real), permissions & ~UMASK);
    }

    public void createSymbolicLink(Location at, String target) throws ErrnoException {
        Errno.ENOENT.raiseIf(target.isEmpty());
        create(at, new SymbolicLink(target), 0777);
    }

    private <T extends Inode> T create(Location at, T inode, int permissions) throws ErrnoException {
        inode.number = ++createdFiles;
        inode.permissions = permissions;
        inode.createdNanos = host.clock.getAsLong();
        inode.modifiedNanos = inode.createdNanos;
        inode.accessedNanos = inode.createdNanos;
        add(at, inode);
        return inode;
    }

    /** Creates a hard link to a file. */
    public void link(Inode inode, Location at) throws ErrnoException {
        Errno.EPERM.raiseIf(inode instanceof Directory && at.inode() == null);
        add(at, inode);
    }

    private void add(Location at, Inode inode) throws ErrnoException {
        if (at.inode() instanceof RegularFile) {
            at.note("cannot create %s, which already exists");
        }
        Errno.EEXIST.raiseIf(at.inode() != null);
        at.requireChangeable();
        beforeWrite(CREATE, true);
        at.note(inode instanceof Directory ? "creates the directory %s" : "creates %s");
        changeNames(CREATE, null, at, inode);
    }

    /** Removes a directory entry. */
    public void remove(Location at, boolean isDirectory) throws ErrnoException {
        Inode inode = at.existing();
        at.requireChangeable();
        requireRemovable(inode, isDirectory);
        beforeWrite(DELETE, false);
        at.note("deletes %s");
        changeNames(DELETE, at, null, inode);
    }

    private static void requireRemovable(Inode inode, boolean asDirectory) throws ErrnoException {
        if (inode instanceof Directory directory) {
            Errno.EISDIR.raiseIf(!asDirectory);
            Errno.ENOTEMPTY.raiseIf(!directory.names().isEmpty());
        } else {
            Errno.ENOTDIR.raiseIf(asDirectory);
        }
    }

    /** Moves a file, replacing any file at the destination. */
    public void move(Location from, Location to) throws ErrnoException {
        Inode inode = from.existing();
        Errno.EINVAL.raiseIf(to.directory().isWithin(inode));
        Errno.ENOTEMPTY.raiseIf(from.directory().isWithin(to.inode()));
        if (inode != to.inode()) {
            from.requireChangeable();
            to.requireChangeable();
            if (to.inode() != null) {
                requireRemovable(to.inode(), inode instanceof Directory);
            }
            beforeWrite(RENAME, false);
            to.note(path -> Clause.of("renames %s to %s", from.shownPath(), path));
            changeNames(RENAME, from, to, inode);
        }
    }

    /** Atomically removes one of a file's names and adds another. Either name may be null. */
    private void changeNames(String name, Location from, Location to, Inode inode) {
        List<Location> locations = Stream.of(from, to).filter(Objects::nonNull).toList();
        List<Inode> concerned = new ArrayList<>(List.of(inode));
        for (Location location : locations) {
            concerned.add(location.directory());
            location.directory().set(location.name(), location == to ? inode : null);
            location.directory().modifiedNanos = host.clock.getAsLong();
            location.directory().tellWatchers(
                    location == to ? StandardWatchEventKinds.ENTRY_CREATE : StandardWatchEventKinds.ENTRY_DELETE,
                    location.name());
        }
        if (inode instanceof Directory directory && to == null) {
            directory.tellWatchers(StandardWatchEventKinds.ENTRY_DELETE, ".");
        }
        writeBack.namesChanged(concerned, from, to);
        host.disk().done(DiskPoint.Operation.WRITE, name);
    }

    /** Throws if a fault makes the next change fail. */
    void beforeWrite(String name, boolean needsSpace) throws ErrnoException {
        host.disk().changesFiles();
        Errno.ENOSPC.raiseIf(needsSpace && host.disk().failsForLackOfSpace());
        Errno.EIO.raiseIf(host.disk().failsWrite(name));
    }

    /** Returns the free space. It is constant unless a fault is injected. */
    public long freeBytes() {
        return host.disk().isDue(DiskError.FULL) ? 0 : TOTAL_BYTES / 2;
    }

    // ---- mapped files ----

    /**
     * Returns native memory that lasts until the end of the execution.
     *
     * @param file the file that the memory belongs to, or null for a private copy
     */
    MappedMemory reserve(RegularFile file, long bytes) {
        mappedFiles.add(file);
        memories.add(MappedMemory.reserve(bytes));
        return memories.getLast();
    }

    /** Forces the pages of a file that are mapped in a range of memory, if there are any. */
    public void forceMapped(long address, long length) throws ErrnoException {
        for (int i = 0; i < memories.size(); i++) {
            RegularFile file = mappedFiles.get(i);
            if (memories.get(i).contains(address) && file != null) {
                Objects.requireNonNull(file.mappedThrough)
                        .force(PageRange.ofBytes(address - memories.get(i).address, length));
                // Writes to a mapping cannot be seen, so this call stands for them.
                if (StepNotes.current() != null && file.links > 0) {
                    Location.noteWriter(Clause.of("forces its mapping"), shown(file.path()));
                }
            }
        }
    }

    /** Returns true if a file is mapped at an address. */
    public boolean maps(long address) {
        return memories.stream().anyMatch(memory -> memory.contains(address));
    }

    // ---- durability ----

    void force(Inode inode, PageRange range) throws ErrnoException {
        boolean dropsPages = host.disk().isDuePartway(DiskError.WRITE);
        try {
            beforeWrite(FORCE, false);
        } catch (ErrnoException failure) {
            if (dropsPages && inode instanceof RegularFile file) {
                dropPages(file, range);
            }
            throw failure;
        }
        boolean hasData = writeBack.hasUnforcedData(inode);
        writeBack.force(inode, range);
        StepNotes.note(Note.Kind.ACTION, () -> inode.links > 0 ? Clause.of("forces %s", shown(inode.path()))
                : Clause.of("forces a deleted file"));
        host.disk().done(DiskPoint.Operation.SYNC, FORCE, hasData);
    }

    private void dropPages(RegularFile file, PageRange range) {
        boolean hasDropped = writeBack.failToForce(file, range);
        if (!hasDropped) {
            return;
        }
        file.failedSyncs++;
        if (file.links > 0) {
            StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("loses the unsynced writes to %s", shown(file.path())));
        }
    }

    /** Removes the mappings of a killed process. Their pages reach the disk like ordinary writes. */
    public void unmapAll() {
        mappedFiles.stream().filter(Objects::nonNull).forEach(file -> file.content().unmap());
    }

    /** Simulates a power loss by discarding some unforced changes. Returns a line for each affected file. */
    public List<String> losePower(long draw) {
        return writeBack.losePower(draw);
    }

    /** Like {@link #losePower}, but in the worst case. */
    public List<String> loseAllUnsynced() {
        return writeBack.loseAll();
    }

    /** Returns a path as traces show it: without the parts that differ between computers. */
    static String shown(String path) {
        return MachinePaths.LOCAL.shown(path);
    }

    /** Releases the native memory. The file system must not be used afterwards. */
    public void discard() {
        MappedMemory.release(memories);
    }
}
