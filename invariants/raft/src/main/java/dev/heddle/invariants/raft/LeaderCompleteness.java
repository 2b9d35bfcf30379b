package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * Leader Completeness: if a log entry is committed in a given term, then that entry will be present in the logs of the
 * leaders for all higher-numbered terms (the paper, Figure 3, §5.4).
 *
 * <p>The monitor stores each entry seen committed, with the current term of the first server whose commit index
 * covered it, and each leader's last log in each term. An entry seen committed in term t must be in the log of every
 * leader of a term above t, whichever of the two is seen first. Entries that the leader has compacted count as present.
 * The last entry of a snapshot counts as committed.
 *
 * <p>There are no false alarms. Let a server in term t cover index i with its commit index, and let e be its entry
 * there, or the last entry of its snapshot.
 * <ol>
 *   <li>e was committed in some term u ≤ t. A leader advances its commit index in its own term. A follower learns of
 *       it from a leader of the follower's current term (Figure 2, AppendEntries rule 1), and by induction that leader
 *       learnt of it in this term or before. Terms never decrease, not even in a crash, because they are durable. By
 *       State Machine Safety, e is the committed entry.
 *   <li>In term u a majority stored an entry of term u at or after i, and with it e (§5.3, §5.4.2). A leader of a term
 *       T > u got a vote from one of these servers, which stored the entry <i>before</i> it voted; afterwards it would
 *       have refused the entry, being in term T. So by §5.4.3 the leader's log contained e when it was elected, and
 *       from then on (Leader Append-Only).
 *   <li>T > t implies T > u. The commit may come <i>after</i> the election, if a deposed leader receives its last
 *       acknowledgements late; step 2 does not depend on that.
 * </ol>
 * Recording a later term than u for an entry only weakens the check. Step 2 also holds for configuration changes by
 * joint consensus (§6), and if unsynced entries are lost, because these were not acknowledged.
 */
final class LeaderCompleteness extends RaftProperty {
    static final String ID = "leader-completeness";

    /** A node's tenure as leader in one term. */
    private static final class Leadership {
        final int node;
        final long term;
        RaftLog log;

        Leadership(int node, long term) {
            this.node = node;
            this.term = term;
        }
    }

    private final Committed committed;
    private final List<Leadership> leaderships;
    /** Each node's most recent tenure as leader, or null. */
    private final Leadership[] latest;
    private long highestTermLed = -1;

    LeaderCompleteness(int nodes) {
        committed = new Committed(nodes);
        leaderships = new ArrayList<>();
        latest = new Leadership[nodes];
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        RaftLog log = view.log();
        long end = Logs.committedEnd(view, log);
        Violation violation =
                committed.unchanged(node, log, end) ? null : checkCommitted(cluster, node, view, end);
        return violation == null && view.leader() ? checkLeader(cluster, node, view) : violation;
    }

    /** Checks that newly committed entries of a node are in the logs of the leaders of higher terms. */
    private Violation checkCommitted(Cluster cluster, int node, RaftView view, long end) {
        RaftLog log = view.log();
        long from = committed.lookAgainFrom(node, log, end);
        long compacted = committed.addCompacted(log, node, view.term());
        Violation violation = compacted > 0 ? checkAgainstLeaderships(cluster, compacted) : null;
        for (long index = from; index <= end && violation == null; index++) {
            if (!committed.knows(index)) {
                committed.add(index, log, node, view.term());
                violation = checkAgainstLeaderships(cluster, index);
            } else if (committed.complete(index, log)) {
                violation = checkAgainstLeaderships(cluster, index);
            }
        }
        return violation;
    }

    private Violation checkAgainstLeaderships(Cluster cluster, long index) {
        if (committed.seenIn(index) >= highestTermLed) {
            return null;
        }
        for (Leadership leadership : leaderships) {
            if (committed.seenIn(index) < leadership.term && lacks(leadership.log, index)) {
                return violation(cluster, leadership, index);
            }
        }
        return null;
    }

    /** Checks that the changed part of a leader's log holds all entries committed in lower terms. */
    private Violation checkLeader(Cluster cluster, int node, RaftView view) {
        RaftLog log = view.log();
        Leadership leadership = latest[node];
        if (leadership == null || leadership.term != view.term()) {
            leadership = leadershipOf(node, view.term());
            latest[node] = leadership;
        }
        if (leadership.log == log) {
            return null;
        }
        RaftLog before = leadership.log;
        leadership.log = log;
        for (long index : committed.indexesFrom(Logs.firstChanged(log, before))) {
            if (committed.seenIn(index) < leadership.term && lacks(log, index)) {
                return violation(cluster, leadership, index);
            }
        }
        return null;
    }

    private Leadership leadershipOf(int node, long term) {
        for (Leadership known : leaderships) {
            if (known.node == node && known.term == term) {
                return known;
            }
        }
        Leadership fresh = new Leadership(node, term);
        leaderships.add(fresh);
        highestTermLed = Math.max(highestTermLed, term);
        return fresh;
    }

    private boolean lacks(RaftLog log, long index) {
        return index >= log.firstIndex() && (index > log.lastIndex() || !committed.agrees(log, index));
    }

    private Violation violation(Cluster cluster, Leadership leadership, long index) {
        String leader = cluster.name(leadership.node);
        String instead = index > leadership.log.lastIndex()
                ? ""
                : " has " + Logs.text(leadership.log, index) + " and";
        int committer = committed.committer(index);
        return Violation.of(ID, names(cluster, leadership.node, committer),
                leader + ", leader of term " + leadership.term + "," + instead + " lacks " + committed.text(index)
                        + " at index " + index + ", which " + cluster.name(committer)
                        + " had committed in term " + committed.seenIn(index))
                .showing(RaftView.LEADER, RaftView.TERM);
    }
}
