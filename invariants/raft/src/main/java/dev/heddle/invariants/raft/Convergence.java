package dev.heddle.invariants.raft;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.ConnectedMajority;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.LivenessMonitor;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Convergence: after faults have stopped, a leader emerges within the time that the target claims. All members are then
 * in its term, its entries of that term are committed, and all members know that (the paper, §5.2 and §5.6; the thesis,
 * §3.9).
 *
 * <p>It is checked only at the end of the recovery phase. If the target has a probe, which must be a command that is
 * appended to the log, an entry of the leader's own term must be committed. Without a probe, the existing entries must
 * be committed.
 *
 * <p>In simulated time a probe may be in flight. In that model it is enough that the leader has committed an entry of
 * its term, and that the other members know of one. Latencies must be much shorter than election timeouts (§5.6).
 *
 * <p>In asynchronous time there are no false alarms. During the recovery phase messages take no time, so an election is
 * over before the next timer fires. A server whose log is behind may time out first and be denied votes, but it does
 * not delay the others, because only a granted vote or a leader resets their timers (§5.2). The first candidate with a
 * majority of the votes wins. That takes at most two election timeouts, and one more with PreVote or CheckQuorum.
 * Members that are down or have stopped need not follow. A removed server that does not know of its removal may depose
 * leaders forever (§6), but there is time to converge between two of its elections, and converging once is enough.
 *
 * <p>If links are severed permanently, plain Raft guarantees nothing (Howard and Abraham, "Raft does not guarantee
 * liveness in the face of network faults", 2020). With PreVote and CheckQuorum (the thesis, §9.6 and §6.2) it converges
 * if there is a core: a majority of the members that reach each other in both directions. A leader without replies from
 * a majority steps down. Then the member of the core with the most up-to-date log can win the core's pre-votes and
 * votes. Once a majority hears from a leader and responds to it, no other server gets a majority of the pre-votes, so
 * terms stop rising. This is checked only if all servers have the same membership. The last leader must have remained
 * leader for some time, because each of several alternating leaders may look stable for a moment. Members that cannot
 * reach the leader, or that it cannot reach, need not follow. Without a core nothing is promised: the only server that
 * reaches a majority may lack entries (Ng, Haridi, Carbone, "Omni-Paxos", EuroSys 2023).
 *
 * @param stays how long a leader must keep its leadership if links are severed, or null if nothing is promised in that
 *     case
 */
record Convergence(Duration stays) implements Invariant {
    static final String ID = "convergence";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Monitor newMonitor() {
        return new ConvergenceMonitor();
    }

    @Override
    public String needs() {
        return LivenessMonitor.RECOVERY_PHASE;
    }

    private final class ConvergenceMonitor extends LivenessMonitor implements EventMonitor {
        private int leader = -1;
        private long term = -1;
        private long sinceNanos;

        @Override
        public boolean isRequiredOf(Cluster cluster) {
            return super.isRequiredOf(cluster) || (stays != null && hasCore(cluster));
        }

        @Override
        public Violation unmet(Cluster cluster) {
            boolean changed = changed(cluster);
            if (!super.isRequiredOf(cluster) && changed) {
                return Violation.of(ID, leader < 0 ? List.of() : List.of(cluster.name(leader)),
                        "there is no stable leader although a majority is connected; "
                                + (leader < 0 ? "there is currently no leader"
                                        : "the current leader is " + cluster.name(leader))
                                + ", in term " + term)
                        .showing(RaftView.LEADER, RaftView.TERM);
            }
            return leader < 0
                    ? Violation.of(ID, List.of(), "there is still no leader after faults stopped")
                            .showing(RaftView.LEADER)
                    : missing(cluster, leader, (RaftView) cluster.view(leader));
        }

        /** Returns true if the leader has changed too recently to count as stable. */
        private boolean changed(Cluster cluster) {
            int present = leaderOf(cluster);
            long presentTerm = present < 0 ? term : ((RaftView) cluster.view(present)).term();
            if (present != leader || presentTerm != term) {
                leader = present;
                term = presentTerm;
                sinceNanos = cluster.nowNanos();
            }
            return stays != null && term >= 0 && cluster.nowNanos() - sinceNanos < stays.toNanos();
        }
    }

    private static Violation missing(Cluster cluster, int leader, RaftView view) {
        String name = cluster.name(leader);
        if (!commits(cluster, view)) {
            return Violation.of(ID, List.of(name), name + ", leader of term " + view.term()
                    + ", failed to commit entries from its own term after faults stopped: its commit index is "
                    + view.commitIndex() + ", but its log ends at " + view.log().lastIndex())
                    .showing(RaftView.LEADER, RaftView.TERM, RaftView.LOG);
        }
        return straggler(cluster, leader, view);
    }

    /** Returns true if all servers have the same membership, and a majority of the members can reach each other. */
    private static boolean hasCore(Cluster cluster) {
        Set<String> members = null;
        BitSet voters = new BitSet();
        for (int node = 0; node < cluster.size(); node++) {
            if (!(cluster.view(node) instanceof RaftView view) || view.inTransition()
                    || (node > 0 && !Objects.equals(members, view.members()))) {
                return false;
            }
            members = view.members();
            voters.set(node, members == null || members.contains(cluster.name(node)));
        }
        return ConnectedMajority.hasMajority(voters, cluster::connected);
    }

    private static int leaderOf(Cluster cluster) {
        int leader = -1;
        long term = -1;
        for (int node = 0; node < cluster.size(); node++) {
            if (cluster.view(node) instanceof RaftView view && view.leader() && view.term() > term) {
                leader = node;
                term = view.term();
            }
        }
        return leader;
    }

    private static boolean commits(Cluster cluster, RaftView leader) {
        RaftLog log = leader.log();
        if (probedInTime(cluster)) {
            return hasCommittedIn(leader.term(), leader);
        }
        if (!endsInTerm(log, leader.term())) {
            return !isProbed(cluster);
        }
        return leader.commitIndex() >= log.lastIndex();
    }

    private static boolean isProbed(Cluster cluster) {
        return cluster.clients().stream().anyMatch(event -> event.client().equals(Workload.PROBER));
    }

    private static boolean probedInTime(Cluster cluster) {
        return cluster.simulated() && isProbed(cluster);
    }

    /** Returns true if the last committed entry is from the given term, or is not known because it was compacted. */
    private static boolean hasCommittedIn(long term, RaftView view) {
        long index = view.commitIndex();
        return index > 0 && index <= view.log().lastIndex()
                && (index < view.log().firstIndex() || view.log().termAt(index) == term);
    }

    private static boolean endsInTerm(RaftLog log, long term) {
        boolean compacted = log.lastIndex() < log.firstIndex();
        long last = compacted ? log.termBefore() : log.termAt(log.lastIndex());
        return last == term || (compacted && log.firstIndex() > 1 && last == RaftLog.UNKNOWN_TERM);
    }

    private static boolean lags(RaftView member, RaftView leader, Cluster cluster) {
        if (member.term() != leader.term()) {
            return true;
        }
        if (probedInTime(cluster)) {
            return !hasCommittedIn(leader.term(), member);
        }
        return member.commitIndex() < leader.commitIndex();
    }

    /** Returns a violation if a member is connected to the leader but lags behind, otherwise null. */
    private static Violation straggler(Cluster cluster, int leader, RaftView led) {
        Set<String> members = led.members();
        for (int node = 0; node < cluster.size(); node++) {
            String name = cluster.name(node);
            boolean inTouch = cluster.connected(leader, node) && cluster.connected(node, leader);
            boolean isMember = members == null || members.contains(name);
            if (inTouch && isMember && cluster.view(node) instanceof RaftView view && lags(view, led, cluster)) {
                return Violation.of(ID, List.of(cluster.name(leader), name), name + " did not catch up with "
                        + cluster.name(leader) + " after faults stopped: it is in term " + view.term()
                        + " and has committed up to " + view.commitIndex() + ", while the leader is in term "
                        + led.term() + " and has committed up to " + led.commitIndex())
                        .showing(RaftView.LEADER, RaftView.TERM);
            }
        }
        return null;
    }
}
