package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rule that a member keeps the term and the vote that it has sent to a peer (the paper, Figure 2: "updated on
 * stable storage before responding to RPCs"). A term that never left the member may be lost in a crash.
 */
final class TermSurvivesRestart extends ReportMonitor {
    static final String ID = "term-survives-restart";

    private record Ballot(int voter, long term) {}

    /** The report of the highest term that each member has sent, in any incarnation. */
    private final Map<Integer, RaftReport> highestSent = new HashMap<>();
    /** The report of the highest term that each member sent before its latest restart. */
    private final Map<Integer, RaftReport> sentBeforeRestart = new HashMap<>();
    private final Map<Ballot, RaftReport> votes = new HashMap<>();

    @Override
    Violation check(RaftReport report, Cluster cluster) {
        RaftReport.Kind kind = report.kind();
        boolean isSent = kind == RaftReport.Kind.SENDS_TERM || kind == RaftReport.Kind.SENDS_VOTE;
        if (!isSent && kind != RaftReport.Kind.HAS_TERM && kind != RaftReport.Kind.LEADS) {
            return null;
        }
        RaftReport highest = highestSent.get(report.node());
        if (highest != null && highest.incarnation() < report.incarnation()) {
            sentBeforeRestart.put(report.node(), highest);
        }
        if (isSent && (highest == null || report.number() > highest.number())) {
            highestSent.put(report.node(), report);
        }
        String name = cluster.name(report.node());
        RaftReport before = sentBeforeRestart.get(report.node());
        if (before != null && report.number() < before.number()) {
            return Violation.of(ID, List.of(name), name + " is back at term " + report.number()
                    + " after a restart, but had sent term " + before.number() + " to a peer").showing(RaftView.TERM);
        }
        return kind == RaftReport.Kind.SENDS_VOTE ? checkVote(report, name) : null;
    }

    private Violation checkVote(RaftReport vote, String name) {
        RaftReport first = votes.putIfAbsent(new Ballot(vote.node(), vote.number()), vote);
        if (first == null || first.value().equals(vote.value())) {
            return null;
        }
        return Violation.of(ID, List.of(name), name + " votes for " + vote.value() + " in term " + vote.number()
                + ", but had voted for " + first.value()
                + (first.incarnation() < vote.incarnation() ? " before a restart" : ""));
    }

    @Override
    public boolean judged() {
        return !sentBeforeRestart.isEmpty();
    }
}
