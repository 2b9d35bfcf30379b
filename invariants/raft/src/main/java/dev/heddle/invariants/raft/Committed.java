package dev.heddle.invariants.raft;

import java.util.Objects;

/**
 * The entries that were committed at any time of one execution, including the last entries of snapshots. Each is stored
 * with the first node seen to have committed it and that node's term. This class also tracks how far each node's log
 * has been checked. A crash does not reset that, because entries that agreed once agree forever.
 *
 * <p>There may be gaps: a server that starts from a snapshot never shows the entries below it.
 */
final class Committed {
    private static final int FIRST_CAPACITY = 16;
    /** The placeholder command of a snapshot's last entry, of which only the term is known. */
    private static final Object COMPACTED = new Object() {
        @Override
        public String toString() {
            return "(compacted)";
        }
    };

    private final RaftLog[] logs;
    private final long[] ends;
    private long first = 1;
    private long last;
    private long[] terms = {};
    private Object[] commands = {};
    private long[] seenIn = {};
    /** The first node that committed the entry, plus one; 0 if no entry is known. */
    private int[] committers = {};

    Committed(int nodes) {
        logs = new RaftLog[nodes];
        ends = new long[nodes];
    }

    /** Returns true if a node's committed entries are those of the last check. */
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

    /** Returns the lowest index that may be known. */
    long firstIndex() {
        return first;
    }

    /** Returns the highest known index, or an index below {@link #firstIndex()} if there is none. */
    long lastIndex() {
        return last;
    }

    boolean knows(long index) {
        return index >= first && index <= last && committers[slot(index)] != 0;
    }

    /** Returns the first node that committed the entry at a known index. */
    int committer(long index) {
        return committers[slot(index)] - 1;
    }

    /**
     * Returns the term in which {@link #committer} was first seen to have committed the entry. The entry was committed
     * in that term or before.
     */
    long seenIn(long index) {
        return seenIn[slot(index)];
    }

    /** Returns the term of the entry at a known index. */
    long term(long index) {
        return terms[slot(index)];
    }

    /** Returns true if the log holds the committed entry at an index that both have. */
    boolean agrees(RaftLog log, long index) {
        int slot = slot(index);
        Object command = commands[slot];
        return terms[slot] == log.termAt(index)
                && (command == COMPACTED || Objects.equals(command, log.commandAt(index)));
    }

    /** Returns the text of the committed entry at a known index. */
    String text(long index) {
        return Logs.text(terms[slot(index)], commands[slot(index)]);
    }

    /** Adds the log's entry at an unknown index. */
    void add(long index, RaftLog log, int node, long term) {
        add(index, log.termAt(index), log.commandAt(index), node, term);
    }

    /**
     * Adds the last entry that the log has compacted, if its term is given and the entry is unknown. It was applied,
     * so it was committed, perhaps in the very step that compacted it.
     *
     * @return its index, or 0 if nothing was added
     */
    long addCompacted(RaftLog log, int node, long term) {
        long index = log.firstIndex() - 1;
        if (index < 1 || log.termBefore() == RaftLog.UNKNOWN_TERM || knows(index)) {
            return 0;
        }
        add(index, log.termBefore(), COMPACTED, node, term);
        return index;
    }

    /**
     * Replaces a {@link #COMPACTED} placeholder by the log's command, if the terms match.
     *
     * @return true if the command was added
     */
    boolean complete(long index, RaftLog log) {
        int slot = slot(index);
        if (commands[slot] != COMPACTED || terms[slot] != log.termAt(index)) {
            return false;
        }
        commands[slot] = log.commandAt(index);
        return true;
    }

    private void add(long index, long entryTerm, Object command, int node, long term) {
        makeRoom(index);
        int slot = slot(index);
        terms[slot] = entryTerm;
        commands[slot] = command;
        seenIn[slot] = term;
        committers[slot] = node + 1;
    }

    private int slot(long index) {
        return (int) (index - first);
    }

    private void makeRoom(long index) {
        if (last < first) {
            first = index;
        }
        int below = Math.toIntExact(Math.max(0, first - index));
        int size = Math.toIntExact(Math.max(last, index) - Math.min(first, index) + 1);
        if (below > 0 || size > terms.length) {
            int known = last < first ? 0 : slot(last) + 1;
            int capacity = Math.max(FIRST_CAPACITY, size * 2);
            terms = moved(terms, new long[capacity], below, known);
            commands = moved(commands, new Object[capacity], below, known);
            seenIn = moved(seenIn, new long[capacity], below, known);
            committers = moved(committers, new int[capacity], below, known);
        }
        first = Math.min(first, index);
        last = Math.max(last, index);
    }

    private static <A> A moved(A from, A to, int by, int count) {
        System.arraycopy(from, 0, to, by, count);
        return to;
    }
}
