package dev.heddle.harness.world.disk;

import java.util.Locale;

/** A kind of disk error that can be injected. */
public enum DiskError {
    /** The next read fails. */
    READ,
    /** The next write or sync fails, without any effect. */
    WRITE,
    /** At the next crash, part of the unsynced tail survives, and its last record is torn. */
    TORN,

    /** No file can be created or extended until the node's next crash. */
    FULL;

    /** Returns true if the error has a form in which it strikes in the middle of an operation on a file. */
    public boolean canStrikePartway() {
        return this == WRITE || this == FULL;
    }

    /** Returns the name used in schedules. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
