package dev.heddle.harness.world.disk;

import java.util.Locale;

/**
 * A point within a handler: after its k-th write or sync, before that call returns.
 *
 * @param count k, starting at 1
 */
public record DiskPoint(Operation operation, int count) {
    /** The kind of disk operation that is counted. */
    public enum Operation {
        /** A record is written, or the journal is truncated. */
        WRITE,
        /** The journal is synced. */
        SYNC;

        /** Returns the name used in schedules. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
