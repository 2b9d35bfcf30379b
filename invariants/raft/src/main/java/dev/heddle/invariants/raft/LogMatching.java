package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are identical in all entries
 * up through the given index (the paper, Figure 3, §5.3).
 *
 * <p>The logs of two servers are compared at any two points in an execution, at the indexes where both hold an entry.
 * Entries that were truncated, compacted or lost in a crash still count.
 *
 * <p>Only a few entries have to be compared. Call an index <i>sound</i> for two logs if equal terms there imply equal
 * commands there and equal terms at the index before. (A snapshot records the term of its last entry; if it does not,
 * that term is not compared.) The property holds if and only if every index is sound: equal terms at a sound index
 * imply an equal entry there and equal terms at the previous index, and so on down, which is the paper's own induction
 * (§5.3). Soundness of an index depends only on the entries at the index and before it. So when a log changes from
 * index k on, only the entries from k on are looked up in {@link EntryHistory}, which covers all logs so far. If the
 * snapshot before the log changes, the first entry is looked up as well.
 *
 * <p>There are no false alarms. A term has one leader, which creates at most one entry per index, always after the
 * same previous entry, and its log holds both as long as it leads. All other servers hold copies, which the
 * consistency check accepts only after that previous entry (§5.3). A crash may lose an unsynced entry. Its creator
 * cannot become leader again in that term, because term and vote are durable, so no other entry is created there. A
 * server that contradicts only its own earlier log is left to Leader Append-Only: the server that sent it the other
 * entry contradicts it as well.
 */
final class LogMatching extends RaftProperty {
    static final String ID = "log-matching";

    private final EntryHistory entries = new EntryHistory();
    private final RaftLog[] logs;

    LogMatching(int nodes) {
        logs = new RaftLog[nodes];
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        RaftLog log = view.log();
        if (log == logs[node]) {
            return null;
        }
        RaftLog before = logs[node];
        long first = log.firstIndex();
        long changed = Logs.firstChanged(log, before);
        logs[node] = log;
        boolean otherSnapshot = before != null
                && (before.firstIndex() != first || before.termBefore() != log.termBefore());
        Violation violation = otherSnapshot && first < changed && first <= log.lastIndex()
                ? checkEntry(cluster, node, log, first) : null;
        for (long index = changed; index <= log.lastIndex() && violation == null; index++) {
            violation = checkEntry(cluster, node, log, index);
        }
        return violation;
    }

    /** Compares an entry with all entries ever seen, and adds it. */
    private Violation checkEntry(Cluster cluster, int node, RaftLog log, long index) {
        EntryHistory.Other other =
                entries.add(node, index, log.termAt(index), log.commandAt(index), termBefore(log, index));
        if (other == null) {
            return null;
        }
        Violation atOnce = compareWithOthers(cluster, node, log, index);
        return atOnce != null ? atOnce : violation(cluster, node, log, index, other);
    }

    /** Returns the term of the previous entry, which may be the last one of a snapshot. */
    private static long termBefore(RaftLog log, long index) {
        return index > log.firstIndex() ? log.termAt(index - 1) : log.termBefore();
    }

    private static boolean differ(long term, long other) {
        return term != other && term != RaftLog.UNKNOWN_TERM && other != RaftLog.UNKNOWN_TERM;
    }

    /**
     * Compares with the current logs first, since a conflict between them is easier to understand than one with a
     * deleted entry.
     */
    private Violation compareWithOthers(Cluster cluster, int node, RaftLog log, long from) {
        for (int other = 0; other < logs.length; other++) {
            if (other != node && cluster.view(other) instanceof RaftView view) {
                long unsound = firstUnsound(log, view.log(), from);
                if (unsound > 0) {
                    return violation(cluster.name(node), log, cluster.name(other), view.log(), unsound);
                }
            }
        }
        return null;
    }

    /** Returns the first index from {@code from} on that is not sound for the two logs, or 0 if all are. */
    private static long firstUnsound(RaftLog a, RaftLog b, long from) {
        long first = Math.max(a.firstIndex(), b.firstIndex());
        long last = Math.min(a.lastIndex(), b.lastIndex());
        for (long index = Math.max(from, first); index <= last; index++) {
            if (a.termAt(index) == b.termAt(index)
                    && (!Logs.sameCommand(a, b, index)
                            || differ(termBefore(a, index), termBefore(b, index)))) {
                return index;
            }
        }
        return 0;
    }

    private static Violation violation(String node, RaftLog log, String other, RaftLog otherLog, long index) {
        long differing = Logs.sameCommand(log, otherLog, index) ? index - 1 : index;
        return Violation.of(ID, List.of(node, other), "the logs of " + node + " and " + other
                + " both have an entry of term " + log.termAt(index) + " at index " + index
                + ", but at index " + differing + " " + node + " has " + text(log, differing)
                + " and " + other + " has " + text(otherLog, differing)).showing(RaftView.LOG, RaftView.TERM);
    }

    private static String text(RaftLog log, long index) {
        return index >= log.firstIndex()
                ? Logs.text(log, index) : "a snapshot that ends in term " + log.termBefore();
    }

    private static Violation violation(
            Cluster cluster, int node, RaftLog log, long index, EntryHistory.Other other) {
        String name = cluster.name(node);
        String otherName = cluster.name(other.node());
        String had = other.command()
                ? Logs.text(log.termAt(index), other.value())
                : "one following an entry of term " + other.value();
        String has = Logs.text(log, index)
                + (other.command() ? "" : " following an entry of term " + termBefore(log, index));
        return Violation.of(ID, List.of(name, otherName), name + " has " + has + " at index " + index + ", where "
                + otherName + " had " + had + " earlier; term " + log.termAt(index)
                + " can have only one entry at that index")
                .showing(RaftView.TERM);
    }
}
