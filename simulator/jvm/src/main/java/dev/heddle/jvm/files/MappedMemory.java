package dev.heddle.jvm.files;

import dev.heddle.jvm.rewriting.Memory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Native memory that holds the mapped pages of one file, each at its position in the file. The operating system
 * allocates only the pages that are used.
 *
 * <p>The memory is reused instead of being freed, so that a buffer which outlives its execution cannot crash the
 * JVM.
 */
public final class MappedMemory {
    private static final long MIN_BYTES = 1L << 28;

    /** The space reserved for a file that grows and is mapped again, as a multiple of its size. */
    private static final int GROWTH = 4;

    /**
     * Real mappings are page-aligned. A simulated mapping is offset by this many bytes, so its address identifies it as
     * simulated.
     */
    private static final int MARK = 512;

    /** The bytes that a scan compares at a time. They fit into the processor's first-level cache. */
    private static final byte[] SCANNED_ZEROS = new byte[16 << 10];

    private static final List<MappedMemory> UNUSED = new ArrayList<>();

    final long address;
    final long capacity;

    private MappedMemory(long capacity) {
        long start = Memory.UNSAFE.allocateMemory(capacity + 2 * FileContent.PAGE_BYTES);
        address = (start / FileContent.PAGE_BYTES + 1) * FileContent.PAGE_BYTES + MARK;
        this.capacity = capacity;
    }

    /** Returns at least the given number of bytes of uninitialized memory. */
    static synchronized MappedMemory reserve(long bytes) {
        long capacity = Math.max(MIN_BYTES, Long.highestOneBit(bytes) * GROWTH);
        for (int i = 0; i < UNUSED.size(); i++) {
            if (UNUSED.get(i).capacity == capacity) {
                return UNUSED.remove(i);
            }
        }
        return new MappedMemory(capacity);
    }

    static synchronized void release(List<MappedMemory> memories) {
        UNUSED.addAll(memories);
    }

    /** Returns true if a mapping that begins at this address is simulated. */
    public static boolean isSimulated(long start) {
        return start % FileContent.PAGE_BYTES == MARK;
    }

    boolean contains(long other) {
        return other >= address && other < address + capacity;
    }

    /** Returns the first position in a range whose byte is not zero, or the end of the range. */
    long findNonZero(long from, long end) {
        ByteBuffer zeros = ByteBuffer.wrap(SCANNED_ZEROS);
        for (long position = from; position < end; position += SCANNED_ZEROS.length) {
            int length = (int) Math.min(SCANNED_ZEROS.length, end - position);
            int offset = NativeBytes.at(address + position, length).mismatch(zeros.limit(length));
            if (offset >= 0) {
                return position + offset;
            }
        }
        return end;
    }

    void read(long position, byte[] into) {
        NativeBytes.at(address + position, into.length).get(into);
    }

    void write(long position, byte[] bytes) {
        NativeBytes.at(address + position, bytes.length).put(bytes);
    }
}
