package dev.heddle.jvm.files;

import java.nio.file.Path;

/** A file of any type, independent of its names. The machine has one user, who owns all files. */
public abstract sealed class Inode permits RegularFile, Directory, SymbolicLink, Device {
    /** The bits of {@link #permissions} that apply to the owner. */
    static final int READ = 0400;
    public static final int WRITE = 0200;
    static final int EXECUTE = 0100;

    /** The bits that {@code chmod} sets. */
    public int permissions;

    /** The timestamps, in nanoseconds since 1970-01-01T00:00:00Z. Reading a file does not change them. */
    public long createdNanos;
    public long modifiedNanos;
    public long accessedNanos;

    /** The real file that this file mirrors, or null if it was created in the simulation. */
    Path origin;

    /** True if the file may differ from its {@link #origin}. */
    boolean changed;

    long number;
    int links;

    /** The directory and name under which the file was last linked. The root has no directory. */
    Directory parent;
    String ownName = "";

    /** Returns a number that is unique among the machine's files. */
    public long number() {
        return number;
    }

    /** Returns the number of hard links to the file. */
    public int links() {
        return links;
    }

    /** Records that the bytes or attributes are about to change, so that the real file is no longer used. */
    public Inode beforeChange() {
        changed = true;
        return this;
    }

    /** Returns the absolute path of the file's latest name, without symbolic links. */
    String path() {
        return parent == null ? "/" : parent.pathOf(ownName);
    }

    /** Returns the size in bytes. */
    public abstract long size();

    /** Returns true if the owner has all of these permissions. */
    public boolean allows(int bits) {
        return (permissions & bits) == bits;
    }
}
