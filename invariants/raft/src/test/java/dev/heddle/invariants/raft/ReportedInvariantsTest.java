package dev.heddle.invariants.raft;

import static dev.heddle.harness.invariant.RaftReport.Kind.APPLIED;
import static dev.heddle.harness.invariant.RaftReport.Kind.HAS_MEMBERS;
import static dev.heddle.harness.invariant.RaftReport.Kind.HAS_TERM;
import static dev.heddle.harness.invariant.RaftReport.Kind.LEADS;
import static dev.heddle.harness.invariant.RaftReport.Kind.RESTORED;
import static dev.heddle.harness.invariant.RaftReport.Kind.SENDS_TERM;
import static dev.heddle.harness.invariant.RaftReport.Kind.SENDS_VOTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Three members whose reports a test writes by hand. */
class ReportedInvariantsTest {
    private final List<Monitor> monitors =
            ReportedInvariants.all(Duration.ofSeconds(10)).stream().map(Invariant::newMonitor).toList();
    private final Members members = new Members();
    private final List<String> violations = new ArrayList<>();

    private static final class Members implements Cluster {
        final List<RaftReport> reports = new ArrayList<>();
        final List<LoggedError> errors = new ArrayList<>();
        final List<String> questions = new ArrayList<>();
        final List<Remark> remarks = new ArrayList<>();
        final int[] incarnations = {1, 1, 1};
        int isolated = -1;
        long nowNanos;
        boolean isRecovering;
        boolean haveContacts = true;

        @Override
        public int size() {
            return incarnations.length;
        }

        @Override
        public String name(int node) {
            return "n" + (node + 1);
        }

        @Override
        public NodeView view(int node) {
            return null;
        }

        @Override
        public List<ClientEvent> clients() {
            return List.of();
        }

        @Override
        public int incarnation(int node) {
            return incarnations[node];
        }

        @Override
        public List<RaftReport> raftReports() {
            return reports;
        }

        @Override
        public List<LoggedError> loggedErrors() {
            return errors;
        }

        @Override
        public boolean connected(int from, int to) {
            return from != isolated && to != isolated;
        }

        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public boolean simulated() {
            return true;
        }

        @Override
        public boolean isInRecoveryPhase() {
            return isRecovering;
        }

        @Override
        public boolean faultFree() {
            return true;
        }

        @Override
        public boolean hasContacts(int node) {
            return haveContacts;
        }

        @Override
        public void question(Violation violation) {
            questions.add(violation.kind());
        }

        @Override
        public void remark(Remark remark) {
            remarks.add(remark);
        }

        @Override
        public Failure failure() {
            return null;
        }
    }

    private void report(int node, RaftReport.Kind kind, long number, Object value) {
        members.reports.add(new RaftReport(node, members.incarnations[node], kind, number, value));
        step();
    }

    private void step() {
        monitors.stream().map(monitor -> monitor.afterStep(members, 0)).filter(Objects::nonNull)
                .map(Violation::detail).forEach(violations::add);
    }

    /** Lets n1 lead for some seconds. It applies an entry in each of the first ones, as does n2. */
    private void lead(int seconds, int entries) {
        report(0, LEADS, 1, "");
        for (int second = 1; second <= seconds && violations.isEmpty(); second++) {
            members.nowNanos += TimeUnit.SECONDS.toNanos(1);
            if (second <= entries) {
                apply(0, second);
                apply(1, second);
            }
            step();
        }
    }

    private void apply(int node, long... indexes) {
        for (long index : indexes) {
            report(node, APPLIED, index, "x");
        }
    }

    private void recover() {
        members.isRecovering = true;
        step();
        monitors.stream().map(monitor -> monitor.atEnd(members, true)).filter(Objects::nonNull).map(Violation::detail)
                .forEach(violations::add);
    }

    @Test
    void aTermHasOneLeaderAndAnIndexOneEntry() {
        report(0, LEADS, 2, "");
        report(0, LEADS, 2, "");
        report(1, LEADS, 2, "");
        report(0, APPLIED, 1, 7);
        report(2, APPLIED, 1, 8);
        assertEquals(
                List.of("n1 and n2 were both elected in term 2", "n3 applies 8 at index 1, where n1 has applied 7"),
                violations);
    }

    @Test
    void anEntryIsAppliedOnlyOnce() {
        apply(0, 1, 2, 2);
        apply(1, 1, 2, 3, 2);
        report(2, RESTORED, 3, "");
        apply(2, 3);
        assertEquals(List.of("n1 applies x at index 2, but had already reached index 2",
                "n2 applies x at index 2, but had already reached index 3",
                "n3 applies x at index 3, but had already reached index 3"), violations);
    }

    @Test
    void aSkipFailsIfNoSnapshotCanHaveArrived() {
        members.haveContacts = false;
        apply(0, 1, 2, 3);
        apply(1, 1, 2, 3);
        apply(2, 1, 3);
        assertEquals(List.of("n3 applies x at index 3, but has skipped index 2, where n1 has applied x"), violations);
    }

    @Test
    void aSkipShowsWhenTheOthersApplyTheEntry() {
        report(2, RESTORED, 0, "");
        apply(2, 1, 3);
        apply(0, 1, 2);
        assertEquals(List.of(), violations);
        assertEquals(List.of("applied by one member"), members.questions);
        apply(1, 1, 2);
        assertEquals(List.of("n3 applies x at index 3, but has skipped index 2, where n1 has applied x"), violations);
    }

    @Test
    void noOpsSnapshotsAndRestartsMayMoveAMember() {
        apply(0, 2, 3, 6, 7, 8);
        apply(1, 2, 3, 6, 7, 8);
        members.incarnations[0]++;
        apply(0, 2, 3);
        members.incarnations[1]++;
        apply(1, 9);
        apply(2, 2);
        report(2, RESTORED, 6, "");
        apply(2, 7);
        report(2, RESTORED, 0, "");
        apply(2, 2, 3);
        assertEquals(List.of(), violations);
        assertEquals(List.of(), members.questions);
    }

    @Test
    void indexesMayStartAtZero() {
        report(0, RESTORED, 0, "");
        apply(0, 0, 1);
        assertEquals(List.of(), violations);
        assertEquals(List.of(), members.questions);
    }

    @Test
    void aSnapshotMayEndAtIndexZero() {
        apply(0, 0, 1);
        apply(1, 0, 1);
        report(2, RESTORED, 0, "");
        apply(2, 1);
        assertEquals(List.of(), violations);
    }

    @Test
    void anAdapterThatReportsNoSnapshotsIsAskedAbout() {
        apply(0, 1, 2, 3);
        apply(1, 1, 2, 3);
        apply(2, 1, 3);
        apply(0, 1, 2);
        assertEquals(List.of(), violations);
        assertEquals(List.of("skipped, or an unreported snapshot", "starts over"),
                members.questions.stream().distinct().toList());
    }

    @Test
    void onlyATermThatWasSentMustSurviveARestart() {
        report(0, SENDS_TERM, 2, "");
        report(0, HAS_TERM, 3, "");
        members.incarnations[0]++;
        report(0, HAS_TERM, 2, "");
        members.incarnations[0]++;
        report(0, HAS_TERM, 1, "");
        assertEquals(List.of("n1 is back at term 1 after a restart, but had sent term 2 to a peer"), violations);
    }

    @Test
    void aVoteMustSurviveARestart() {
        report(0, SENDS_VOTE, 2, "n2");
        members.incarnations[0]++;
        report(0, SENDS_VOTE, 2, "n2");
        report(0, SENDS_VOTE, 2, "n3");
        assertEquals(List.of("n1 votes for n3 in term 2, but had voted for n2 before a restart"), violations);
    }

    @Test
    void aMemberThatReachesAWorkingLeaderMustCatchUpBeforeTheEnd() {
        lead(30, 30);
        assertEquals(List.of("n3 is still at index 0, behind the 1 of n1, although it has reached that leader for 10s"),
                violations);
    }

    private Violation laggard() {
        lead(30, 2);
        members.isRecovering = true;
        step();
        return monitors.get(monitors.size() - 1).atEnd(members, true);
    }

    private void log(String node, int second, String text) {
        members.errors.add(new LoggedError(node, TimeUnit.SECONDS.toNanos(second), text));
    }

    @Test
    void aRecurringErrorTellsWhyAMemberIsBehind() {
        for (int second = 1; second <= 10; second++) {
            log("n2", second, "cannot connect");
            log("n1", 20 + second, "12:00:01 [main] ERROR n1: cannot decrement index " + second + " of n3");
        }
        Violation violation = laggard();
        assertEquals("members-catch-up cannot decrement index of", violation.signature());
        assertTrue(violation.detail().endsWith("n1 keeps logging \"n1: cannot decrement index 10 of n3\""));
    }

    @Test
    void soDoesASingleProgrammingErrorOfThatMember() {
        log("n2", 3, "handler failed: java.lang.ClassCastException");
        log("n3", 4, "send failed: java.io.IOException");
        log("n3", 5, "handler failed: java.lang.NullPointerException");
        assertEquals("members-catch-up NullPointerException", laggard().signature());
    }

    @Test
    void soDoesATermAboveTheLeaders() {
        report(2, HAS_TERM, 2, "");
        assertTrue(laggard().detail().endsWith("it is in term 2, but n1 leads term 1"));
    }

    @Test
    void aLeaderThatCommitsNothingMayHaveLostItsMajority() {
        lead(30, 2);
        assertEquals(List.of(), violations);
        recover();
        assertEquals(List.of("n3 is still at index 0, behind the 2 of n1, after the faults have stopped"), violations);
    }

    @Test
    void aMemberThatIsCutOffMayStayBehind() {
        members.isolated = 2;
        lead(30, 30);
        recover();
        assertEquals(List.of(), violations);
        assertFalse(monitors.get(monitors.size() - 1).judged());
    }

    @Test
    void aNodeThatWasRemovedMayStayBehind() {
        report(0, HAS_MEMBERS, 0, List.of("n1", "n2"));
        lead(30, 30);
        recover();
        assertEquals(List.of(), violations);
    }

    @Test
    void theLeaderDecidesWhoIsAMember() {
        report(0, HAS_MEMBERS, 0, List.of("n1", "n2", "n3"));
        report(1, HAS_MEMBERS, 0, List.of("n1", "n2"));
        lead(30, 2);
        recover();
        assertEquals(List.of("n3 is still at index 0, behind the 2 of n1, after the faults have stopped"), violations);
    }

    @Test
    void aNodeThatKnowsNoMembersExcusesNone() {
        lead(30, 2);
        report(1, HAS_MEMBERS, 0, List.of());
        recover();
        assertEquals(List.of("n3 is still at index 0, behind the 2 of n1, after the faults have stopped"), violations);
    }

    @Test
    void aLaterListOutdatesThatOfTheLeader() {
        report(0, HAS_MEMBERS, 0, List.of("n1", "n2", "n3"));
        lead(30, 2);
        report(1, HAS_MEMBERS, 0, List.of("n1", "n2"));
        recover();
        assertEquals(List.of(), violations);
    }

    @Test
    void aNodeThatNeverHadToCatchUpIsListed() {
        report(0, HAS_MEMBERS, 0, List.of("n1", "n2"));
        lead(2, 2);
        recover();
        assertEquals(List.of("whether n3 catches up, as it was never a connected member after the faults"),
                Remark.Topic.SOUGHT.textsIn(members.remarks));
        assertTrue(monitors.get(monitors.size() - 1).judged());
    }

    @Test
    void aRestartedMemberMustApplyOrRestoreItsEntriesAgain() {
        lead(2, 2);
        report(2, RESTORED, 2, "");
        members.incarnations[1]++;
        recover();
        assertEquals(List.of("n2 is still at index 0, behind the 2 of n1, after the faults have stopped"), violations);
    }
}
