package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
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
    private final Map<Long, Integer> leaders;

    ElectionSafety(int nodes) {
        lastLed = new long[nodes];
        Arrays.fill(lastLed, NONE);
        leaders = new HashMap<>();
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        if (!view.leader() || view.term() == lastLed[node]) {
            return null;
        }
        long term = view.term();
        lastLed[node] = term;
        Integer leader = leaders.putIfAbsent(term, node);
        return leader == null || leader == node ? null : bothElected(cluster, leader, node, term);
    }

    static Violation bothElected(Cluster cluster, int first, int second, long term) {
        return Violation.of(ID, names(cluster, first, second),
                cluster.name(first) + " and " + cluster.name(second) + " were both elected in term " + term)
                .showing(RaftView.TERM);
    }
}
