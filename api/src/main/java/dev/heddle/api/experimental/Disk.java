package dev.heddle.api.experimental;

import dev.heddle.api.Experimental;
import dev.heddle.api.Fault;
import dev.heddle.harness.disk.TornRecord;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The disk of a node: a list of records, of which a crash keeps those that were synced. With {@link Fault#STORAGE},
 * each method may throw an {@link UncheckedIOException}; a node that stops because of it violates nothing.
 */
@Experimental
public interface Disk {

    /** Appends an immutable record. */
    void write(Object record);

    /** Makes all records survive a crash. */
    void sync();

    /** Removes all records but the first {@code kept}. */
    void truncate(int kept);

    /** Returns the records, the oldest first. The last one may be {@linkplain #isTorn torn}. */
    List<Object> records();

    /** Returns true for the remains of a half-written record, which a real store detects by a checksum. */
    static boolean isTorn(Object record) {
        return record instanceof TornRecord;
    }
}
