package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/**
 * Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new entries (the paper,
 * Figure 3, §5.3).
 *
 * <p>A leader's log is compared with its log at the previous check if the server was already leader in the same term
 * and was not down in between. Entries below {@link RaftLog#firstIndex()} are compacted, not deleted.
 *
 * <p>There are no false alarms. A server that stops leading, because of a newer term, a crash or a restart, cannot
 * become leader again in that term: it voted for itself, and each candidacy begins a new term (§5.2). So both logs
 * belong to one period as leader, and entries lost in a crash are not compared.
 */
final class LeaderAppendOnly extends RaftProperty {
    static final String ID = "leader-append-only";

    /** The log of each leader; null for other nodes. */
    private final RaftLog[] logs;
    private final long[] terms;

    LeaderAppendOnly(int nodes) {
        logs = new RaftLog[nodes];
        terms = new long[nodes];
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        if (!view.leader()) {
            logs[node] = null;
            return null;
        }
        RaftLog log = view.log();
        RaftLog before = logs[node];
        long term = view.term();
        if (log == before && term == terms[node]) {
            return null;
        }
        boolean stayed = before != null && term == terms[node];
        logs[node] = log;
        terms[node] = term;
        return stayed ? compare(cluster.name(node), term, before, log) : null;
    }

    private static Violation compare(String leader, long term, RaftLog before, RaftLog now) {
        long lost = now.commonPrefix(before) + 1;
        if (lost > before.lastIndex()) {
            return null;
        }
        String change = lost > now.lastIndex() ? " deleted " + Logs.text(before, lost)
                : " overwrote " + Logs.text(before, lost) + " with " + Logs.text(now, lost);
        return Violation.of(ID, List.of(leader),
                leader + ", leader of term " + term + "," + change + " at index " + lost).showing(RaftView.TERM);
    }

    @Override
    void down(int node) {
        logs[node] = null;
    }
}
