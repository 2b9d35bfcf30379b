package dev.heddle.jvm.files;

import static dev.heddle.jvm.files.FileContent.PAGE_BYTES;
import static dev.heddle.jvm.files.FileContent.ZEROS;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pages of a file that reside in native memory.
 *
 * <p>Writes to a mapping cannot be seen, so only a scan finds them. Logs and indexes often map megabytes that they have
 * not written yet. Such pages are never written here either: the operating system then backs them all with one page
 * of zeros, which stays in the processor's cache during a scan.
 */
final class MappedPages {
    private final BitSet numbers = new BitSet();
    private @Nullable MappedMemory memory;

    /** Returns the native memory, or null if the file has never been mapped. */
    @Nullable
    MappedMemory memory() {
        return memory;
    }

    private MappedMemory requireMemory() {
        return Objects.requireNonNull(memory, "no page is mapped");
    }

    boolean contains(long number) {
        return number < numbers.length() && numbers.get((int) number);
    }

    /** Moves the pages of a range out of a cache, unless they are mapped already. */
    void add(MappedMemory into, PageRange range, NavigableMap<Long, byte[]> cache) {
        assert into == memory || numbers.isEmpty() : "all pages of a file are in the same memory";
        memory = into;
        BitSet added = new BitSet();
        added.set(Math.toIntExact(range.first()), Math.toIntExact(range.end()));
        added.andNot(numbers);
        numbers.or(added);
        forEachNonZero(added, range, number -> write(number, ZEROS));
        Map<Long, byte[]> moved = cache.subMap(range.first(), range.end());
        moved.forEach(this::write);
        moved.clear();
    }

    /** Removes all pages, and passes the number of each to an action. */
    void removeAll(LongConsumer action) {
        numbers.stream().forEach(action::accept);
        numbers.clear();
    }

    /** Returns a copy of a page. */
    byte[] read(long number) {
        byte[] page = new byte[PAGE_BYTES];
        requireMemory().read(number * PAGE_BYTES, page);
        return page;
    }

    void write(long number, byte[] page) {
        requireMemory().write(number * PAGE_BYTES, page);
    }

    /** Returns copies of the pages in a range that hold anything but zeros. */
    Map<Long, byte[]> readNonZero(PageRange range) {
        Map<Long, byte[]> pages = new TreeMap<>();
        forEachNonZero(numbers, range, number -> pages.put(number, read(number)));
        return pages;
    }

    /** Fills the pages in a range with zeros. */
    void erase(PageRange range) {
        forEachNonZero(numbers, range, number -> write(number, ZEROS));
    }

    private void forEachNonZero(BitSet pages, PageRange range, LongConsumer action) {
        int next = pages.nextSetBit((int) Math.min(range.first(), pages.length()));
        while (next >= 0 && next < range.end()) {
            long endOfRun = Math.min(pages.nextClearBit(next), range.end());
            long found = requireMemory().findNonZero((long) next * PAGE_BYTES, endOfRun * PAGE_BYTES) / PAGE_BYTES;
            if (found < endOfRun) {
                action.accept(found);
            }
            next = pages.nextSetBit((int) Math.min(found + 1, endOfRun));
        }
    }
}
