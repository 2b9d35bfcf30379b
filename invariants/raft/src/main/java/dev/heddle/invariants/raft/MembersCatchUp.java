package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Form;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The rule that a member applies what the others have applied: after the faults, and also while other nodes are down or
 * cut off.
 *
 * <p>Before the recovery phase, a member is only behind if it has reached one leader for the whole time, no new fault
 * has happened, and that leader has applied a new entry in the second half, which shows that it has a majority.
 */
final class MembersCatchUp extends ReportMonitor {
    static final String ID = "members-catch-up";
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A member that has been behind a leader since some time, at which that leader had applied an index. */
    private record Lag(RaftReport leader, int incarnation, long index, long sinceNanos) {}

    private final long withinNanos;
    /** The latest report of an applied or restored index, by node. */
    private final Map<Integer, RaftReport> positions = new HashMap<>();

    /** The time of each node's latest position. */
    private final Map<Integer, Long> progressNanos = new HashMap<>();

    /** The latest report of a term, by node. */
    private final Map<Integer, RaftReport> terms = new HashMap<>();
    private final ReportedMembership membership = new ReportedMembership();
    private final Map<Integer, Lag> lags = new HashMap<>();
    private RaftReport leader;
    /** The report of the highest index that any member has applied. */
    private RaftReport highest;
    private long highestNanos;
    /** The highest index when the recovery phase began, or -1 before that. */
    private long recoveryIndex = -1;
    private long sampledNanos;
    private boolean hasCheckedAllMembers;

    MembersCatchUp(Duration within) {
        withinNanos = within.toNanos();
    }

    @Override
    Violation check(RaftReport report, Cluster cluster) {
        switch (report.kind()) {
            case APPLIED, RESTORED -> {
                positions.put(report.node(), report);
                progressNanos.put(report.node(), cluster.nowNanos());
            }
            case HAS_MEMBERS -> membership.add(report, indexOf(report.node(), cluster));
            case LEADS -> leader = leader == null || report.number() > leader.number() ? report : leader;
            case HAS_TERM, SENDS_TERM, SENDS_VOTE -> terms.put(report.node(), report);
        }
        if (report.kind() == RaftReport.Kind.APPLIED && (highest == null || report.number() > highest.number())) {
            highest = report;
            highestNanos = cluster.nowNanos();
        }
        return null;
    }

    @Override
    public Violation afterStep(Cluster cluster, int acted) {
        super.afterStep(cluster, acted);
        if (cluster.isInRecoveryPhase()) {
            // The index stays, because the members may always be a little behind the probes of the recovery phase.
            if (recoveryIndex < 0 && highest != null) {
                recoveryIndex = highest.number();
            }
            return null;
        }
        if (leader == null || !cluster.simulated() || cluster.nowNanos() - sampledNanos < SAMPLE_NANOS) {
            return null;
        }
        sampledNanos = cluster.nowNanos();
        for (int node = 0; node < cluster.size(); node++) {
            Violation violation = checkLag(node, cluster);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    private Violation checkLag(int node, Cluster cluster) {
        long leaderIndex = Math.min(indexOf(leader.node(), cluster), highest == null ? 0 : highest.number());
        if (!isMember(node, cluster) || !reachesLeader(node, cluster) || indexOf(node, cluster) >= leaderIndex) {
            lags.remove(node);
            return null;
        }
        Lag lag = lags.get(node);
        if (lag == null || !lasts(lag, node, cluster)) {
            lags.put(node, new Lag(leader, cluster.incarnation(node), leaderIndex, cluster.nowNanos()));
            return null;
        }
        boolean hasMajority = leaderIndex == highest.number() && highestNanos > lag.sinceNanos + withinNanos / 2;
        if (!hasMajority || cluster.nowNanos() - lag.sinceNanos <= withinNanos) {
            return null;
        }
        return behind(node, leader.node(), lag.index, cluster,
                "although it has reached that leader for " + Form.seconds(withinNanos));
    }

    private boolean reachesLeader(int node, Cluster cluster) {
        return cluster.incarnation(leader.node()) == leader.incarnation() && cluster.isHealthy(leader.node())
                && cluster.isHealthy(node) && cluster.connected(node, leader.node())
                && cluster.connected(leader.node(), node);
    }

    /** Returns true if a member is still below the lag's index, with no new leader, restart or fault since then. */
    private boolean lasts(Lag lag, int node, Cluster cluster) {
        return lag.leader == leader && lag.incarnation == cluster.incarnation(node)
                && indexOf(node, cluster) < lag.index && cluster.lastFaultNanos() < lag.sinceNanos;
    }

    private long indexOf(int node, Cluster cluster) {
        RaftReport last = positions.get(node);
        return last == null || last.incarnation() != cluster.incarnation(node) ? 0 : last.number();
    }

    private boolean isMember(int node, Cluster cluster) {
        return cluster.isOfApplication(node)
                && membership.includes(cluster.name(node), leader == null ? -1 : leader.node());
    }

    private Optional<Integer> firstBehindAfterFaults(Cluster cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            if (isMember(node, cluster) && indexOf(node, cluster) < recoveryIndex && reachesAll(node, cluster)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    private static boolean reachesAll(int node, Cluster cluster) {
        for (int other = 0; other < cluster.size(); other++) {
            if (other != node && !(cluster.connected(node, other) && cluster.connected(other, node))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean awaits(Cluster cluster) {
        return firstBehindAfterFaults(cluster).isPresent();
    }

    @Override
    public Violation atEnd(Cluster cluster, boolean afterRecovery) {
        if (highest != null) {
            recordEvidence(cluster, afterRecovery && recoveryIndex >= 0);
        }
        return firstBehindAfterFaults(cluster).filter(node -> afterRecovery)
                .map(node -> behind(node, highest.node(), highest.number(), cluster, "after the faults have stopped"))
                .orElse(null);
    }

    /** Records which nodes had to catch up. A pass lists each node that never had to, in any execution. */
    private void recordEvidence(Cluster cluster, boolean isDue) {
        hasCheckedAllMembers = isDue;
        for (int node = 0; node < cluster.size(); node++) {
            if (!cluster.isOfApplication(node)) {
                continue;
            }
            boolean isChecked = isDue && isMember(node, cluster) && reachesAll(node, cluster);
            hasCheckedAllMembers &= isChecked || !isMember(node, cluster);
            cluster.remark(new Remark(isChecked ? Remark.Topic.SEEN : Remark.Topic.SOUGHT, "whether "
                    + cluster.name(node) + " catches up, as it was never a connected member after the faults"));
        }
    }

    private Violation behind(int node, int ahead, long index, Cluster cluster, String when) {
        List<String> nodes = List.of(cluster.name(node));
        String detail = cluster.name(node) + " is still at index " + indexOf(node, cluster) + ", behind the " + index
                + (ahead == node ? " that it had before its restart" : " of " + cluster.name(ahead)) + ", " + when;
        if (leader != null && termOf(node, cluster) > termOf(leader.node(), cluster)) {
            return new Violation(ID, nodes, "in a later term", detail + "; it is in term " + termOf(node, cluster)
                    + ", but " + cluster.name(leader.node()) + " leads term " + leader.number());
        }
        return LoggedError.addSymptom(Violation.of(ID, nodes, detail), cluster, progressNanos.getOrDefault(node, 0L));
    }

    private long termOf(int node, Cluster cluster) {
        RaftReport last = terms.get(node);
        long reported = last == null || last.incarnation() != cluster.incarnation(node) ? 0 : last.number();
        return node == leader.node() ? Math.max(reported, leader.number()) : reported;
    }

    @Override
    public void nextRound(Cluster cluster) {
        recoveryIndex = -1;
        lags.clear();
    }

    @Override
    public boolean judged() {
        return hasCheckedAllMembers;
    }
}
