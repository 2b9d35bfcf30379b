package dev.heddle.invariants.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * A log copied into a list, for tests and for a Raft implementation that modifies its log in place.
 *
 * @param firstIndex the index of the first entry in the list, or of the next one if the list is empty
 * @param termBefore see {@link RaftLog#termBefore()}
 * @param entries the entries, in order
 */
public record PlainLog(long firstIndex, long termBefore, List<Entry> entries) implements RaftLog {
    /**
     * A log entry.
     *
     * @param term the term in which a leader received the command
     * @param command a value with {@code equals}, may be null
     */
    public record Entry(long term, Object command) {}

    public PlainLog {
        if (firstIndex < 1) {
            throw new IllegalArgumentException("firstIndex must be positive, was " + firstIndex);
        }
        entries = List.copyOf(entries);
    }

    /** Creates a log whose previous entry has an unknown term. */
    public PlainLog(long firstIndex, List<Entry> entries) {
        this(firstIndex, UNKNOWN_TERM, entries);
    }

    public static PlainLog empty() {
        return new PlainLog(1, List.of());
    }

    /** Returns a copy with one more entry. */
    public PlainLog append(long term, Object command) {
        List<Entry> longer = new ArrayList<>(entries);
        longer.add(new Entry(term, command));
        return new PlainLog(firstIndex, termBefore, longer);
    }

    /** Returns a copy without the entry at the index and all later entries. */
    public PlainLog truncateFrom(long index) {
        return new PlainLog(firstIndex, termBefore, entries.subList(0, position(index)));
    }

    /** Returns a copy without the entries up to and including the index, as after a snapshot. */
    public PlainLog compactTo(long index) {
        long term = index < firstIndex ? termBefore : termAt(index);
        return new PlainLog(index + 1, term, entries.subList(position(index + 1), entries.size()));
    }

    @Override
    public long lastIndex() {
        return firstIndex + entries.size() - 1;
    }

    @Override
    public long termAt(long index) {
        return entries.get(position(index)).term();
    }

    @Override
    public Object commandAt(long index) {
        return entries.get(position(index)).command();
    }

    private int position(long index) {
        return Math.toIntExact(index - firstIndex);
    }

    /** Returns the entries as {@code [1:append w7, 2:append w8]}, prefixed with the first index if it is not 1. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(firstIndex == 1 ? "[" : "from " + firstIndex + " [");
        for (long index = firstIndex; index <= lastIndex(); index++) {
            text.append(index == firstIndex ? "" : ", ").append(Logs.text(this, index));
        }
        return text.append(']').toString();
    }
}
