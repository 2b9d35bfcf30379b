package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** A monitor that checks each {@link RaftReport} once, in order. */
abstract class ReportMonitor implements Monitor {
    private int checked;

    /** Returns the violation that a report shows, or null. */
    abstract Violation check(RaftReport report, Cluster cluster);

    @Override
    public Violation afterStep(Cluster cluster, int acted) {
        List<RaftReport> reports = cluster.raftReports();
        while (checked < reports.size()) {
            Violation violation = check(reports.get(checked++), cluster);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }
}
