package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Violation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Election Safety: at most one leader can be elected in a given term (the paper, Figure 3, §5.2).
 *
 * <p>The leader of each term is remembered for the whole execution, across crashes.
 *
 * <p>There are no false alarms: this is the property itself. A server that believes it is the leader was elected in its
 * current term. The same server may become leader twice in one term.
 */
final class ElectionSafety extends RaftProperty {
    static final String ID = "election-safety";

    private static final long NONE = -1;
    private final long[] lastLed;
    private final Map<Long, Integer> leaders = new HashMap<>();

    ElectionSafety(int nodes) {
        lastLed = new long[nodes];
        Arrays.fill(lastLed, NONE);
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        if (!view.leader() || view.term() == lastLed[node]) {
            return null;
        }
        lastLed[node] = view.term();
        return elected(cluster, node, view.term(), RaftView.TERM);
    }

    /** Returns a monitor that takes the leaders from an adapter's reports, and reads no views. */
    static Monitor ofReports() {
        ElectionSafety safety = new ElectionSafety(0);
        return new ReportMonitor() {
            @Override
            Violation check(RaftReport report, Cluster cluster) {
                boolean leads = report.kind() == RaftReport.Kind.LEADS;
                return leads ? safety.elected(cluster, report.node(), report.number(), report.subject()) : null;
            }

            @Override
            public boolean judged() {
                return !safety.leaders.isEmpty();
            }
        };
    }

    private Violation elected(Cluster cluster, int node, long term, String evidence) {
        Integer first = leaders.putIfAbsent(term, node);
        if (first == null || first == node) {
            return null;
        }
        String detail = cluster.name(first) + " and " + cluster.name(node) + " were both elected in term " + term;
        return Violation.of(ID, names(cluster, first, node), detail).showing(evidence);
    }
}
