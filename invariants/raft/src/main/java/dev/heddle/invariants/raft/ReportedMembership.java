package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.RaftReport;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The members of a Raft, as its leader has reported them. A spare or a removed server does not know them.
 *
 * <p>An adapter may report only now and then. So another node's list counts instead if it is newer than the leader's,
 * and if that node had applied more entries by then. Without a list from the leader, the most advanced one counts.
 */
final class ReportedMembership {
    /**
     * A node's latest list of members.
     *
     * @param index the last index that the node had applied
     * @param order the number of earlier lists
     */
    private record Known(List<?> members, long index, int order) {
        boolean outdates(Known other) {
            return index > other.index && order > other.order;
        }
    }

    private final Map<Integer, Known> byNode = new HashMap<>();
    private int count;

    /** Records a report of members, by a node that has applied the entries up to an index. */
    void add(RaftReport report, long index) {
        List<?> members = (List<?>) report.value();
        if (!members.isEmpty()) {
            byNode.put(report.node(), new Known(members, index, count++));
        }
    }

    /**
     * Returns true if a node is a member, or if no members have been reported.
     *
     * @param leader the index of the leader, or -1
     */
    boolean includes(String name, int leader) {
        Known ofLeader = byNode.get(leader);
        return byNode.values().stream()
                .filter(known -> ofLeader == null || known == ofLeader || known.outdates(ofLeader))
                .max(Comparator.comparingLong(Known::index).thenComparingInt(Known::order))
                .map(known -> known.members.contains(name)).orElse(true);
    }
}
