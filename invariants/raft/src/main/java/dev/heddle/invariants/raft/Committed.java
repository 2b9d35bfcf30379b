package dev.heddle.invariants.raft;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The entries that were committed at any point in an execution, including the last entries of snapshots. Each is stored
 * with the first node seen to have committed it and that node's term. This class also tracks how far each node's log
 * has been checked. A crash does not reset that, because entries that agreed once agree forever.
 *
 * <p>There may be gaps: a server that starts from a snapshot never exposes the entries that the snapshot covers.
 */
final class Committed {
    /** The placeholder command of a snapshot's last entry, of which only the term is known. */
    private static final Object COMPACTED = new Object() {
        @Override
        public String toString() {
            return "(compacted)";
        }
    };

    private record Known(long term, Object command, int committer, long seenIn) {}

    private final RaftLog[] logs;
    private final long[] ends;
    private final NavigableMap<Long, Known> entries = new TreeMap<>();

    Committed(int nodes) {
        logs = new RaftLog[nodes];
        ends = new long[nodes];
    }

    /** Returns true if a node's committed entries are unchanged since the last check. */
    boolean unchanged(int node, RaftLog log, long end) {
        return log == logs[node] && end == ends[node];
    }

    /**
     * Records a node's log and the end of its committed entries.
     *
     * @return the first index that has not been compared; may exceed {@code end}
     */
    long lookAgainFrom(int node, RaftLog log, long end) {
        RaftLog before = logs[node];
        long next = ends[node] + 1;
        long from = log == before ? next : Math.min(next, Logs.firstChanged(log, before));
        logs[node] = log;
        ends[node] = end;
        return Math.max(from, log.firstIndex());
    }

    /** Returns the known indexes from {@code first} on, in ascending order. */
    Iterable<Long> indexesFrom(long first) {
        return entries.navigableKeySet().tailSet(first);
    }

    boolean knows(long index) {
        return entries.containsKey(index);
    }

    /** Returns the first node that committed the entry at a known index. */
    int committer(long index) {
        return entries.get(index).committer;
    }

    /**
     * Returns the term in which {@link #committer} was first seen to have committed the entry. The entry was committed
     * in that term or before.
     */
    long seenIn(long index) {
        return entries.get(index).seenIn;
    }

    /** Returns the term of the entry at a known index. */
    long term(long index) {
        return entries.get(index).term;
    }

    /** Returns true if the log holds the committed entry at an index present in both the log and this history. */
    boolean agrees(RaftLog log, long index) {
        Known known = entries.get(index);
        return known.term == log.termAt(index)
                && (known.command == COMPACTED || Objects.equals(known.command, log.commandAt(index)));
    }

    /** Returns the text of the committed entry at a known index. */
    String text(long index) {
        return Logs.text(term(index), entries.get(index).command);
    }

    /** Adds the log's entry at an unknown index. */
    void add(long index, RaftLog log, int node, long term) {
        entries.put(index, new Known(log.termAt(index), log.commandAt(index), node, term));
    }

    /**
     * Adds the last entry that the log compacted, if its term is given and the entry is unknown. It was applied,
     * so it was committed, perhaps in the very step that compacted it.
     *
     * @return its index, or 0 if nothing was added
     */
    long addCompacted(RaftLog log, int node, long term) {
        long index = log.firstIndex() - 1;
        if (index < 1 || log.termBefore() == RaftLog.UNKNOWN_TERM || knows(index)) {
            return 0;
        }
        entries.put(index, new Known(log.termBefore(), COMPACTED, node, term));
        return index;
    }

    /**
     * Replaces a {@link #COMPACTED} placeholder with the log's command, if the terms match.
     *
     * @return true if the command was added
     */
    boolean complete(long index, RaftLog log) {
        Known known = entries.get(index);
        if (known.command != COMPACTED || known.term != log.termAt(index)) {
            return false;
        }
        add(index, log, known.committer, known.seenIn);
        return true;
    }
}
