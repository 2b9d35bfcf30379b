package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.Text;
import java.util.HashMap;
import java.util.Map;

/**
 * State Machine Safety: if a server has applied a log entry at a given index to its state machine, no other server
 * will ever apply a different log entry for the same index (the paper, Figure 3, §5.4.3).
 *
 * <p>The monitor keeps one history of committed entries for the whole execution, across crashes. Each server's entries
 * up to its commit index must agree with the history, and new ones are added to it. A server applies all entries that
 * its commit index covers (Figure 2, "All servers"), so committed entries count as applied. Only entries that are
 * newly committed or have changed are compared.
 *
 * <p>There are no false alarms. Entries covered by any server's commit index are in the logs of all later leaders
 * (§5.4.3), and a server's log up to its commit index equals its leader's, because a follower advances its commit
 * index only up to the last entry it has from the leader (Figure 2). So two servers commit different entries at an
 * index only if the algorithm is broken. Of the compacted entries, only the last is compared, by its term, if the log
 * provides that term. Entries that a commit index covers before the log has them are not compared.
 *
 * <p>If views expose the contents of the state machine ({@link RaftView#stateMachine()}), servers that have applied
 * entries up to the same index must have the same contents, because a state machine is deterministic (§2). This
 * detects snapshots with wrong contents.
 */
final class StateMachineSafety extends RaftProperty {
    static final String ID = "state-machine-safety";

    /** The contents of a state machine, and the node that had them first. */
    private record Contents(int node, Object value) {}

    private final Committed committed;
    private final Map<Long, Contents> contents = new HashMap<>();
    private final long[] applied;
    private final Object[] incarnations;

    StateMachineSafety(int nodes) {
        committed = new Committed(nodes);
        applied = new long[nodes];
        incarnations = new Object[nodes];
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        RaftLog log = view.log();
        long end = Logs.committedEnd(view, log);
        if (committed.unchanged(node, log, end)) {
            return contents(cluster, node, view);
        }
        long from = committed.lookAgainFrom(node, log, end);
        committed.addCompacted(log, node, view.term());
        for (long index = from; index <= end; index++) {
            if (!committed.knows(index)) {
                committed.add(index, log, node, view.term());
            } else if (!committed.agrees(log, index)) {
                return violation(cluster, node, log, index);
            } else {
                committed.complete(index, log);
            }
        }
        Violation violation = snapshot(cluster, node, log);
        return violation == null ? contents(cluster, node, view) : violation;
    }

    /** Compares the last entry of the snapshot before the log with the entry committed there. */
    private Violation snapshot(Cluster cluster, int node, RaftLog log) {
        long index = log.firstIndex() - 1;
        long term = log.termBefore();
        if (term == RaftLog.UNKNOWN_TERM || !committed.knows(index) || committed.term(index) == term) {
            return null;
        }
        int first = committed.committer(index);
        return new Violation(ID, names(cluster, first, node), "snapshot", cluster.name(first) + " committed "
                + committed.text(index) + " at index " + index + ", " + cluster.name(node)
                + " has a snapshot that ends there in term " + term).showing(RaftView.TERM);
    }

    /** Compares the state machine with those of servers that had applied entries up to the same index. */
    private Violation contents(Cluster cluster, int node, RaftView view) {
        long applied = view.lastApplied();
        if (incarnations[node] == view.incarnation() && this.applied[node] == applied) {
            return null;
        }
        incarnations[node] = view.incarnation();
        this.applied[node] = applied;
        Object shown = view.stateMachine();
        Contents known = shown == null ? null : contents.putIfAbsent(applied, new Contents(node, shown));
        return known == null || known.value.equals(shown) ? null : new Violation(
                ID, names(cluster, known.node, node), "contents",
                cluster.name(known.node) + " and " + cluster.name(node)
                        + " hold different states after applying up to index " + applied + ": "
                        + Text.line(known.value.toString()) + " and " + Text.line(shown.toString()));
    }

    private Violation violation(Cluster cluster, int node, RaftLog log, long index) {
        int first = committed.committer(index);
        return Violation.of(ID, names(cluster, first, node), cluster.name(first) + " committed "
                + committed.text(index) + " at index " + index + ", " + cluster.name(node)
                + (first == node ? " now " : " ") + "committed " + Logs.text(log, index) + " there");
    }
}
