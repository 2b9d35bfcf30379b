package dev.heddle.raft.log;

import java.util.Arrays;
import java.util.Objects;

/**
 * An immutable sequence of consecutive log entries that shares the log's array. Creating one copies nothing, and any
 * thread may read it.
 */
public final class Entries {

    private static final Entries NONE = new Entries(new Entry[0], 0, 0);

    private final Entry[] slots;
    private final int from;
    private final int to;

    private Entries(Entry[] slots, int from, int to) {
        this.slots = slots;
        this.from = from;
        this.to = to;
    }

    /** Returns the empty sequence, as sent in a heartbeat. */
    public static Entries none() {
        return NONE;
    }

    /** Returns a sequence of the given entries. */
    public static Entries of(Entry... entries) {
        return entries.length == 0 ? NONE : new Entries(entries.clone(), 0, entries.length);
    }

    /**
     * Returns a view of the slots from {@code from} (inclusive) to {@code to} (exclusive). The caller must not modify
     * these slots afterwards.
     */
    static Entries view(Entry[] slots, int from, int to) {
        return from >= to ? NONE : new Entries(slots, from, to);
    }

    public int size() {
        return to - from;
    }

    public boolean isEmpty() {
        return from == to;
    }

    /** Returns the entry at a 0-based position. */
    public Entry get(int position) {
        return slots[from + Objects.checkIndex(position, size())];
    }

    /** Copies all but the first {@code skip} entries into {@code target}, starting at {@code at}. */
    void copyTo(Entry[] target, int at, int skip) {
        System.arraycopy(slots, from + skip, target, at, size() - skip);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entries that && Arrays.equals(slots, from, to, that.slots, that.from, that.to);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + slots[i].hashCode();
        }
        return hash;
    }

    /** Returns the entries as {@code [1:append w7, 2:append w8]}. */
    @Override
    public String toString() {
        if (isEmpty()) {
            return "[]";
        }
        StringBuilder text = new StringBuilder(16 * size());
        for (int i = from; i < to; i++) {
            text.append(i == from ? "[" : ", ").append(slots[i].term()).append(':').append(slots[i].command());
        }
        return text.append(']').toString();
    }
}
