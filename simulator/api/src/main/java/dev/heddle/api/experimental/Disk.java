package dev.heddle.api.experimental;

import dev.heddle.api.Experimental;
import dev.heddle.api.Fault;
import dev.heddle.harness.world.disk.TornRecord;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * A node's disk: a list of records. Synced records survive a crash. With {@link Fault#STORAGE},
 * each method may throw an {@link UncheckedIOException}; a node that stops because of it does not violate any property.
 */
@Experimental
public interface Disk {

    /** Appends an immutable record. */
    void write(Object record);

    /** Makes all records durable. */
    void sync();

    /** Removes all records but the first {@code kept}. */
    void truncate(int kept);

    /** Returns the records, oldest first. The last one may be {@linkplain #isTorn torn}. */
    List<Object> records();

    /** Returns true for the remains of a half-written record, which a real store detects by a checksum. */
    static boolean isTorn(Object record) {
        return record instanceof TornRecord;
    }
}
