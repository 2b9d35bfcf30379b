package dev.heddle.jvm.files;

import static dev.heddle.jvm.files.FileContent.SECTOR_BYTES;

import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.NodeDisk;
import java.util.Optional;

/**
 * A write that injected errors may reject or cut short. A disk allocates and writes whole sectors, so a write is cut
 * only between two of them.
 *
 * @param name the name of the write, as a call
 * @param start the position of the first byte
 * @param end the position after the last byte
 * @param fileSize the size of the file before the write
 */
record WriteAttempt(String name, long start, long end, long fileSize) {
    /**
     * A write that stores only a prefix of its bytes.
     *
     * @param end the position after that prefix
     * @param error the error for the write of the remaining bytes
     */
    record ShortWrite(long end, Errno error) {}

    /** Returns true if a range of bytes is large enough to be cut short. */
    static boolean spansSectors(long start, long end) {
        return roundUp(start + 1) < end;
    }

    /**
     * Applies the disk's errors. Returns empty if all bytes are stored.
     *
     * @throws ErrnoException if no byte is stored
     */
    Optional<ShortWrite> admit(NodeDisk disk) throws ErrnoException {
        disk.changesFiles();
        boolean fillsLastSector = disk.isDuePartway(DiskError.FULL);
        long allocated = fillsLastSector ? roundUp(fileSize) : fileSize;
        if (end > allocated && disk.failsForLackOfSpace()) {
            if (!fillsLastSector) {
                return cutAt(start, Errno.ENOSPC);
            }
            disk.freeSpace();
            return cutAt(allocated, Errno.ENOSPC);
        }
        boolean storesPrefix = disk.isDuePartway(DiskError.WRITE);
        if (disk.failsWrite(name)) {
            return cutAt(storesPrefix ? boundaryNearMiddle() : start, Errno.EIO);
        }
        return Optional.empty();
    }

    private Optional<ShortWrite> cutAt(long position, Errno error) throws ErrnoException {
        error.raiseIf(position <= start);
        return Optional.of(new ShortWrite(position, error));
    }

    /** Returns a sector boundary before the end. It lies after the start if the write {@link #spansSectors}. */
    private long boundaryNearMiddle() {
        long afterMiddle = roundUp(start + (end - start) / 2);
        return afterMiddle < end ? afterMiddle : afterMiddle - SECTOR_BYTES;
    }

    private static long roundUp(long position) {
        return Math.ceilDiv(position, SECTOR_BYTES) * SECTOR_BYTES;
    }
}
