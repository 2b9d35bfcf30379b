package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Violation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * State machine safety, from an adapter's reports: all members apply the same entries, each once and in order.
 *
 * <p>A restart or a snapshot may take a member to any index. Indexes may have gaps, because libraries keep no-ops and
 * configurations from the state machine. A member has therefore skipped an index only if others apply it, which they
 * may do later. If a correct library with a sparing adapter could cause the same reports, the user is asked.
 */
final class AppliedEntries extends ReportMonitor {
    /** The position of a state machine that has no entries. Indexes may start at 0. */
    private static final long EMPTY = -1;

    /** The first report of an index, and the nodes that have applied it. */
    private record Entry(RaftReport first, BitSet appliers) {}

    private record Position(int incarnation, long index) {}

    /**
     * A member's move from one index to a higher one than the next.
     *
     * @param mayBeSnapshot true if the member may have loaded a snapshot that its adapter does not report
     */
    private record Jump(long from, RaftReport to, boolean mayBeSnapshot) {}

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<Integer, Position> positions = new HashMap<>();
    /** The jumps of each node, by the index at which they begin. */
    private final Map<Integer, NavigableMap<Long, Jump>> jumps = new TreeMap<>();
    private boolean reportsSnapshots;

    @Override
    @Nullable
    Violation check(RaftReport report, Cluster cluster) {
        if (report.kind() == RaftReport.Kind.RESTORED) {
            reportsSnapshots = true;
            moveTo(report.number() == 0 ? EMPTY : report.number(), report);
        }
        return report.kind() == RaftReport.Kind.APPLIED ? checkApplied(report, cluster) : null;
    }

    /** Records a member's new index, and returns its last one, or null if it has restarted since then. */
    private @Nullable Long moveTo(long index, RaftReport report) {
        Position last = positions.getOrDefault(report.node(), new Position(1, EMPTY));
        positions.put(report.node(), new Position(report.incarnation(), index));
        return last.incarnation == report.incarnation() ? last.index : null;
    }

    private @Nullable Violation checkApplied(RaftReport report, Cluster cluster) {
        long index = report.number();
        Entry entry = entries.computeIfAbsent(index, any -> new Entry(report, new BitSet()));
        entry.appliers.set(report.node());
        Long from = moveTo(index, report);
        if (!entry.first.value().equals(report.value())) {
            return differs(report, entry.first, cluster);
        }
        Violation ofMember = from == null ? null : checkMove(from, report, cluster);
        return ofMember == null ? checkEarlierJumps(entry, cluster) : ofMember;
    }

    private @Nullable Violation checkMove(long from, RaftReport to, Cluster cluster) {
        if (to.number() <= from) {
            return goesBack(from, to, cluster);
        }
        // A report of restored(0) may also stand for a snapshot that ends at index 0.
        if (to.number() == from + 1 || (reportsSnapshots && from == EMPTY && to.number() == 1)) {
            return null;
        }
        // A snapshot needs a peer that sends it, but no fault: a slow follower of MicroRaft gets one too.
        Jump jump = new Jump(from, to, !reportsSnapshots && cluster.hasContacts(to.node()));
        jumps.computeIfAbsent(to.node(), node -> new TreeMap<>()).put(from, jump);
        for (Entry skipped : entries.subMap(from, false, to.number(), false).values()) {
            Violation violation = skips(jump, skipped, cluster);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    private @Nullable Violation checkEarlierJumps(Entry entry, Cluster cluster) {
        long index = entry.first.number();
        for (NavigableMap<Long, Jump> ofNode : jumps.values()) {
            Map.Entry<Long, Jump> below = ofNode.lowerEntry(index);
            if (below == null || below.getValue().to.number() <= index) {
                continue;
            }
            Violation violation = skips(below.getValue(), entry, cluster);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    private static Violation differs(RaftReport report, RaftReport first, Cluster cluster) {
        return Violation.of(StateMachineSafety.ID, RaftProperty.names(cluster, report.node(), first.node()),
                applies(report, cluster) + ", where " + cluster.name(first.node()) + " has applied "
                        + cluster.text(first.value()))
                .showing(report.subject());
    }

    private @Nullable Violation goesBack(long from, RaftReport to, Cluster cluster) {
        String detail = applies(to, cluster) + ", but had already reached index " + from;
        // An application may replace its Raft node and its state machine within one process.
        if (to.number() == entries.firstKey()) {
            cluster.question(violation("starts over", to, cluster, detail,
                    "if the member has a new, empty state machine, report that with restored(0)"));
            return null;
        }
        return violation("applied twice", to, cluster, detail,
                "if the member has gone back to a snapshot, report that with restored(index)");
    }

    private static @Nullable Violation skips(Jump jump, Entry skipped, Cluster cluster) {
        RaftReport first = skipped.first;
        String detail = applies(jump.to, cluster) + ", but has skipped index " + first.number() + ", where "
                + cluster.name(first.node()) + " has applied " + cluster.text(first.value());
        String snapshot = "if the member has loaded a snapshot, report that with restored(index)";
        if (jump.mayBeSnapshot) {
            cluster.question(violation("skipped, or an unreported snapshot", jump.to, cluster, detail,
                    snapshot + "; if there are no snapshots, call restored(0) at each start"));
            return null;
        }
        // A read may go through the log, and run only on the leader. It is a failure once a second node applies it.
        if (skipped.appliers.cardinality() == 1) {
            cluster.question(violation("applied by one member", jump.to, cluster, detail,
                    "if only one member runs such an entry, as for a read, do not report it"));
            return null;
        }
        return violation("skipped", jump.to, cluster, detail, snapshot);
    }

    private static String applies(RaftReport report, Cluster cluster) {
        return cluster.name(report.node()) + " applies " + cluster.text(report.value()) + " at index "
                + report.number();
    }

    private static Violation violation(String kind, RaftReport report, Cluster cluster, String detail, String advice) {
        return new Violation(StateMachineSafety.ID, List.of(cluster.name(report.node())), kind,
                new Violation.Description(detail, advice, Evidence.NONE)).showing(report.subject());
    }

    @Override
    public boolean judged() {
        return !entries.isEmpty();
    }
}
