package dev.heddle.jvm.files;

import dev.heddle.harness.support.random.Rng;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The bytes of a file, in two versions: as reads see them, and as stored on disk. Both consist of pages, and a
 * missing page holds zeros. The versions share a page until it is written.
 */
final class FileContent {
    static final int PAGE_BYTES = 4096;

    /** The number of bytes that a disk writes atomically. */
    static final int SECTOR_BYTES = 512;

    static final byte[] ZEROS = new byte[PAGE_BYTES];

    /** The pages that reads see, by page number, except those that are {@link #mapped}. */
    private final NavigableMap<Long, byte[]> cached = new TreeMap<>();

    private final NavigableMap<Long, byte[]> stored = new TreeMap<>();

    /** The pages that have been written since the last {@link #force}. */
    private final Set<Long> dirty = new TreeSet<>();

    private final MappedPages mapped = new MappedPages();
    private boolean mappedForWriting;
    private long size;
    private long storedSize;

    /** The smallest size since the last {@link #force}. */
    private long smallestSize;

    long size() {
        return size;
    }

    /** Returns true if the bytes can change without a call to {@link #write}. */
    boolean isMappedForWriting() {
        return mappedForWriting;
    }

    /** Fills a buffer, stopping at the end of the file. */
    void read(long position, ByteBuffer into) {
        for (long at = position; into.hasRemaining() && at < size;) {
            int offset = (int) (at % PAGE_BYTES);
            int count = (int) Math.min(Math.min(into.remaining(), PAGE_BYTES - offset), size - at);
            into.put(page(at / PAGE_BYTES), offset, count);
            at += count;
        }
    }

    /** Writes the remaining bytes of a buffer. */
    void write(long position, ByteBuffer from) {
        for (long at = position; from.hasRemaining();) {
            long number = at / PAGE_BYTES;
            int offset = (int) (at % PAGE_BYTES);
            int count = Math.min(from.remaining(), PAGE_BYTES - offset);
            byte[] page = page(number);
            boolean isShared = page == ZEROS || page == stored.get(number);
            if (isShared) {
                page = page.clone();
            }
            from.get(page, offset, count);
            put(number, page);
            dirty.add(number);
            at += count;
            size = Math.max(size, at);
        }
    }

    /** Truncates the file, or extends it with zeros. */
    void resize(long newSize) {
        if (newSize < size) {
            long last = newSize / PAGE_BYTES;
            cached.tailMap(last, false).clear();
            mapped.erase(new PageRange(last + 1, Long.MAX_VALUE));
            put(last, cutOff(page(last), (int) (newSize % PAGE_BYTES)));
            dirty.add(last);
        }
        size = newSize;
        smallestSize = Math.min(smallestSize, newSize);
    }

    private static byte[] cutOff(byte[] page, int kept) {
        return Arrays.copyOf(Arrays.copyOf(page, kept), PAGE_BYTES);
    }

    private byte[] page(long number) {
        return mapped.contains(number) ? mapped.read(number) : cached.getOrDefault(number, ZEROS);
    }

    private void put(long number, byte[] page) {
        if (mapped.contains(number)) {
            mapped.write(number, page);
        } else {
            cached.put(number, page);
        }
    }

    // ---- mapping ----

    /** Returns the native memory backing the mapped pages, or null. */
    MappedMemory memory() {
        return mapped.memory();
    }

    /**
     * Moves a range of the file into native memory. Earlier mappings go stale if the file was mapped into different
     * memory before.
     */
    void map(MappedMemory into, long position, long length, boolean writable) {
        if (into != mapped.memory()) {
            unmap();
        }
        mappedForWriting |= writable;
        mapped.add(into, PageRange.ofBytes(position, length), cached);
    }

    /** Moves all pages out of the native memory. */
    void unmap() {
        cached.putAll(mapped.readNonZero(PageRange.ALL));
        mapped.removeAll(dirty::add);
        mappedForWriting = false;
    }

    // ---- durability ----

    /** Returns true if some pages differ from those on the disk, or can do so without a call to {@link #write}. */
    boolean mayHaveUnforcedPages() {
        return mappedForWriting || !dirty.isEmpty();
    }

    /** Writes all changed pages and the size to the disk. */
    void force() {
        force(PageRange.ALL);
    }

    /** Writes the changed pages of a range and the size to the disk. */
    void force(PageRange range) {
        List<Long> changed = markClean(range);
        storeSize();
        changed.forEach(number -> store(number, page(number)));
        if (mappedForWriting) {
            stored.subMap(range.first(), range.end()).keySet().removeIf(mapped::contains);
            stored.putAll(mapped.readNonZero(range));
        }
    }

    /**
     * Simulates a {@link #force(PageRange)} whose pages cannot be written. Linux marks such pages as clean, so no later
     * sync writes them, and it may evict them at any time. They are evicted at once. The size still reaches the disk,
     * because it is in the file system's journal.
     */
    void failToForce(PageRange range) {
        List<Long> changed = markClean(range);
        storeSize();
        changed.forEach(number -> put(number, stored.getOrDefault(number, ZEROS)));
        if (mappedForWriting) {
            mapped.erase(range);
            stored.subMap(range.first(), range.end()).forEach(this::put);
        }
    }

    /**
     * Marks the changed pages of a range as clean, and returns them. A new size takes the appended pages with it,
     * because the file system records a larger size only after the data.
     */
    private List<Long> markClean(PageRange range) {
        boolean isResized = smallestSize != storedSize || size != storedSize;
        long firstAppended = isResized ? smallestSize / PAGE_BYTES : Long.MAX_VALUE;
        List<Long> pages = dirty.stream().filter(number -> range.contains(number) || number >= firstAppended).toList();
        pages.forEach(dirty::remove);
        return pages;
    }

    private void storeSize() {
        if (smallestSize < storedSize) {
            long last = smallestSize / PAGE_BYTES;
            stored.tailMap(last, false).clear();
            store(last, cutOff(stored.getOrDefault(last, ZEROS), (int) (smallestSize % PAGE_BYTES)));
        }
        storedSize = size;
        smallestSize = size;
    }

    private void store(long number, byte[] page) {
        if (Arrays.equals(page, ZEROS)) {
            stored.remove(number);
        } else {
            stored.put(number, page);
        }
    }

    /**
     * Discards all, some or none of the changes since the last {@link #force}. Returns true if the visible contents
     * changed.
     */
    boolean losePower(Rng rng) {
        return lose(() -> {
            switch (rng.nextInt(4)) {
                case 0, 1 -> loseAll();
                case 2 -> tear(rng);
                default -> {}
            }
        });
    }

    /** Like {@link #losePower}, but discards all changes. */
    boolean loseUnforced() {
        return lose(this::loseAll);
    }

    private boolean lose(Runnable loss) {
        unmap();
        long sizeBefore = size;
        Map<Long, byte[]> before = new TreeMap<>(cached);
        loss.run();
        force();
        return size != sizeBefore || Stream.concat(before.keySet().stream(), cached.keySet().stream())
                .anyMatch(number -> !Arrays.equals(before.getOrDefault(number, ZEROS), page(number)));
    }

    private void loseAll() {
        cached.clear();
        cached.putAll(stored);
        dirty.clear();
        size = storedSize;
        smallestSize = size;
    }

    /**
     * Keeps an arbitrary subset of the overwritten sectors, and a prefix of the appended ones. The file system records
     * a larger size only after the data, so a file never ends with garbage.
     */
    private void tear(Rng rng) {
        long overwritten = smallestSize;
        long end = overwritten + (long) (rng.nextDouble() * (size - overwritten + SECTOR_BYTES));
        long newSize = Math.min(size, Math.max(overwritten, end - end % SECTOR_BYTES));
        for (long number : dirty) {
            byte[] old = stored.getOrDefault(number, ZEROS);
            // Most pages of a former mapping are unchanged, and need no copy.
            byte[] page = page(number) == old ? old : page(number).clone();
            for (int offset = 0; offset < PAGE_BYTES; offset += SECTOR_BYTES) {
                long start = number * PAGE_BYTES + offset;
                // If any appended bytes survived, the sector in which they start must have been written.
                boolean hasAppended = newSize > overwritten && start + SECTOR_BYTES > overwritten;
                if (start < overwritten && !hasAppended && rng.chance(0.5)) {
                    System.arraycopy(old, offset, page, offset, (int) Math.min(SECTOR_BYTES, overwritten - start));
                }
            }
            cached.put(number, page);
        }
        resize(newSize);
    }
}
