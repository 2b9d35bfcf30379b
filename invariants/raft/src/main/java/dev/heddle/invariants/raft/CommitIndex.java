package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/**
 * The invariant that the commit index increases monotonically and lies within the log (the paper, Figure 2: "State",
 * and AppendEntries rule 5).
 *
 * <p>This is not a Figure 3 property but a sign that one is about to break, so it is not among {@link
 * RaftInvariants#all()}: it would end an execution before the well-known property fails.
 *
 * <p>There are no false alarms. The commit index is volatile, so it is compared only within one {@link
 * RaftView#incarnation()}. A server commits only entries in its log or in the snapshot before its log.
 */
final class CommitIndex extends RaftProperty {
    static final String ID = "commit-index";

    private final long[] indexes;
    private final Object[] incarnations;

    CommitIndex(int nodes) {
        indexes = new long[nodes];
        incarnations = new Object[nodes];
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        long index = view.commitIndex();
        Object incarnation = view.incarnation();
        long before = incarnations[node] == incarnation ? indexes[node] : 0;
        indexes[node] = index;
        incarnations[node] = incarnation;
        String name = cluster.name(node);
        if (index < before) {
            return new Violation(ID, List.of(name), "moved-back",
                    "the commit index of " + name + " went back from " + before + " to " + index);
        }
        long last = view.log().lastIndex();
        return index <= last ? null : new Violation(ID, List.of(name), "beyond-log",
                "the commit index of " + name + " is " + index + ", but its log ends at " + last).showing(RaftView.LOG);
    }

    @Override
    void down(int node) {
        indexes[node] = 0;
        incarnations[node] = null;
    }
}
