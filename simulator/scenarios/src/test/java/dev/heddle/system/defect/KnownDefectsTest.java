package dev.heddle.system.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.delivery.Stall;
import dev.heddle.system.defect.MemberState.OwnStatus;
import dev.heddle.system.defect.ResolverDecision.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each defect is recognized by its mechanism, and a history with only its symptom stays a failure. */
class KnownDefectsTest {
    private static final String NONE = "none";

    private long nowNanos;
    private final ClusterHistory history = new ClusterHistory(() -> nowNanos);
    private final List<FakeMember> members = new ArrayList<>();

    private final class FakeMember implements MemberHistory.Probe {
        final List<Stall> stalls = new ArrayList<>();
        final MemberHistory life;
        MemberState state = new MemberState(OwnStatus.UP, Set.of(1L, 2L, 3L));

        FakeMember(long uid, Duration stableAfter) {
            life = new MemberHistory(new MemberHistory.Identity("n" + uid, "shop", uid),
                    new MemberHistory.Timeouts(stableAfter, stableAfter), this);
            history.add(life);
        }

        @Override
        public MemberState state() {
            return state;
        }

        @Override
        public List<Stall> stalls() {
            return stalls;
        }
    }

    @Test
    void staleReportsThatKeepBothSidesRunning() {
        start(3, 20);
        downOnStaleReports();
        pass(19);
        assertEquals(NONE, defect());
        pass(1);
        assertEquals("second-failure", defect());
    }

    @Test
    void aNodeThatHasNotYetNoticedItsIsolationAlsoDecidesOnStaleReports() {
        start(3, 20);
        decide(3, true, Set.of(1L, 2L), new Report(1, 2), new Report(2, 1));
        pass(20);
        assertEquals("second-failure", defect());
    }

    @Test
    void aProxyIsStaleOnlyIfItOverlooksTheSingletonOnTheNodeThatItTakesForTheOldest() {
        start(3, 20);
        startSingleton(3, new SingletonStart.OtherReason());
        history.add(new ClusterEvent.ProxyStart(member(2).life, path -> true, uid -> uid == 1));
        assertEquals(NONE, defect());
        history.add(new ClusterEvent.ProxyStart(member(1).life, path -> true, uid -> uid == 3));
        assertEquals("stale-proxy", defect());
    }

    @Test
    void staleReportsAreHarmlessIfTheOtherSideStops() {
        start(3, 20);
        downOnStaleReports();
        pass(5);
        member(1).life.left(nowNanos);
        member(2).life.exited(nowNanos);
        pass(60);
        assertEquals(NONE, defect());
    }

    @Test
    void aSplitWithAnUnknownMechanismIsAFailure() {
        start(3, 20);
        decide(3, false, Set.of(1L, 2L), new Report(3, 1), new Report(3, 2));
        pass(60);
        assertEquals(NONE, defect());
    }

    @Test
    void aShortStableAfterMakesADefectTheUsers() {
        start(3, 5);
        downOnStaleReports();
        pass(60);
        assertEquals(NONE, defect());
        assertTrue(attributed().advice().contains("stable-after to at least 7s"), attributed().advice());
    }

    @Test
    void aStaleReportThatDownsTheMajority() {
        start(5, 20);
        decide(3, true, Set.of(1L, 2L, 3L, 4L, 5L), new Report(2, 1), new Report(3, 1), new Report(3, 2),
                new Report(4, 2), new Report(5, 2));
        assertEquals("two-crashes", defect());
    }

    @Test
    void downingAllBecauseOfALinkThatIsReallyBrokenIsAFailure() {
        start(5, 20);
        decide(3, true, Set.of(1L, 2L, 3L, 4L, 5L), new Report(2, 1), new Report(1, 2));
        assertEquals(NONE, defect());
    }

    @Test
    void aHandoverThatTheOwnerHasNotConfirmed() {
        start(3, 20);
        startSingleton(2, new SingletonStart.OtherReason());
        startSingleton(3, new SingletonStart.HandedOver("n2"));
        assertEquals(NONE, defect());
        startSingleton(1, new SingletonStart.HandedOver("n2"));
        assertEquals("rolling-update", defect());
    }

    @Test
    void aNewMemberThatDoesNotWaitForTheDownedOnes() {
        start(3, 20);
        startSingleton(1, new SingletonStart.OldestOnArrival());
        pass(30);
        decide(2, true, Set.of(1L, 2L), new Report(1, 2));
        member(1).life.left(nowNanos);
        pass(1);
        assertEquals(NONE, defect());
        startSingleton(3, new SingletonStart.OldestOnArrival());
        assertEquals("new-member", defect());
    }

    @ParameterizedTest
    @CsvSource({"30, 2, new-coordinator", "60, 2, none", "30, 21, none"})
    void aNewCoordinatorThatDoesNotWaitForADownedMember(int secondsToDowning, int secondsToEntity, String defect) {
        start(3, 20);
        startSingleton(1, new SingletonStart.OtherReason());
        startEntity(3);
        startSingleton(2, new SingletonStart.OtherReason());
        pass(secondsToDowning);
        decide(2, false, Set.of(3L), new Report(1, 3), new Report(2, 3));
        pass(secondsToEntity);
        assertEquals(NONE, defect());
        startEntity(1);
        assertEquals(defect, defect());
    }

    @Test
    void theFirstCoordinatorDoesNotExplainThatAnEntityRunsTwice() {
        start(3, 20);
        startSingleton(1, new SingletonStart.OtherReason());
        startEntity(3);
        pass(30);
        decide(2, false, Set.of(3L), new Report(1, 3), new Report(2, 3));
        startEntity(1);
        assertEquals(NONE, defect());
    }

    @Test
    void anAdmittedMemberThatComesUpWithoutKnowingAMemberThatKnowsIt() {
        start(3, 20);
        member(3).state = new MemberState(OwnStatus.JOINING, Set.of(1L, 3L));
        history.joinerPromotedItself(member(3).life);
        assertEquals(NONE, defect());
        member(1).life.exited(nowNanos);
        history.joinerPromotedItself(member(3).life);
        assertEquals("stays-joining", defect());
    }

    @Test
    void onlyALongStallExplainsThatADownedMemberGoesOn() {
        start(3, 20);
        decide(2, false, Set.of(1L), new Report(2, 1), new Report(3, 1));
        member(1).stalls.add(new Stall(0, TimeUnit.SECONDS.toNanos(1)));
        pass(30);
        startEntity(1);
        member(1).stalls.addAll(Collections.nCopies(10, member(1).stalls.get(0)));
        assertEquals(NONE, defect());
        member(1).stalls.add(new Stall(0, nowNanos));
        assertEquals("long-pause", defect());
    }

    @Test
    void aStalledMemberAlsoOutlastsADecisionThatDownsTheDecider() {
        start(3, 20);
        startEntity(1);
        decide(2, true, Set.of(1L, 2L), new Report(1, 2), new Report(2, 1));
        member(2).life.exited(nowNanos);
        pass(30);
        member(1).stalls.add(new Stall(0, nowNanos));
        assertEquals(NONE, defect());
        member(3).state = new MemberState(OwnStatus.UP, Set.of(3L));
        assertEquals("long-pause", defect());
    }

    @Test
    void aLongStallOfAMemberWithoutSingletonsOrEntitiesIsHarmless() {
        start(3, 20);
        decide(2, false, Set.of(1L), new Report(2, 1), new Report(3, 1));
        pass(30);
        member(1).stalls.add(new Stall(0, nowNanos));
        assertEquals(NONE, defect());
    }

    @Test
    void membersThatWaitForTheMinimumSizeAreNotForgotten() {
        start(2, 20);
        members.forEach(member -> member.state = new MemberState(OwnStatus.JOINING, Set.of(1L, 2L)));
        assertEquals(NONE, defect());
    }

    @Test
    void aJoinerThatNoRunningMemberKnows() {
        start(3, 20);
        member(2).state = new MemberState(OwnStatus.UP, Set.of(1L, 2L));
        member(3).state = new MemberState(OwnStatus.JOINING, Set.of(1L, 2L, 3L));
        assertEquals(NONE, defect());
        member(1).life.exited(nowNanos);
        assertEquals("stays-joining", defect());
    }

    @Test
    void aMemberThatIsUpButThatNoRunningMemberKnows() {
        start(3, 20);
        member(2).state = new MemberState(OwnStatus.UP, Set.of(1L, 2L));
        assertEquals(NONE, defect());
        member(1).life.exited(nowNanos);
        assertEquals("stays-joining", defect());
        decide(2, false, Set.of(3L), new Report(2, 3));
        assertEquals(NONE, defect());
    }

    @Test
    void aLongStallOfAMemberThatIsLeaving() {
        start(3, 20);
        startSingleton(1, new SingletonStart.OtherReason());
        pass(30);
        startSingleton(2, new SingletonStart.OtherReason());
        member(1).stalls.add(new Stall(0, nowNanos));
        assertEquals(NONE, defect());
        member(1).state = new MemberState(OwnStatus.LEAVING, Set.of(1L, 2L, 3L));
        assertEquals("long-pause", defect());
        member(1).life.left(nowNanos);
        assertEquals("long-pause", defect());
        member(1).stalls.clear();
        assertEquals(NONE, defect());
    }

    @Test
    void anAdmittedMemberThatComesUpAloneBesideItsCluster() {
        start(3, 20);
        history.joinerPromotedItself(member(3).life);
        assertEquals(NONE, defect());
        member(2).state = new MemberState(OwnStatus.UP, Set.of(1L, 2L));
        history.joinerPromotedItself(member(3).life);
        assertEquals("stays-joining", defect());
    }

    @Test
    void aLostMajorityExplainsOnlyTheTimeWithoutACluster() {
        loseMajority();
        pass(5);
        assertEquals("lost-majority", defect());
        members.add(new FakeMember(4, Duration.ofSeconds(20)));
        assertEquals(NONE, defect());
    }

    @Test
    void aClusterThatNeverFormsAgainIsAFailure() {
        loseMajority();
        pass(60);
        assertEquals(NONE, defect());
    }

    @Test
    void aSecondClusterOfASeedNodeIsAFailureWithItsCause() {
        start(3, 20);
        history.seedFormedCluster(member(1).life);
        // An ordinary handover in one cluster bypasses the owner in the other.
        startSingleton(1, new SingletonStart.OtherReason());
        startSingleton(3, new SingletonStart.HandedOver("n2"));
        assertEquals(NONE, defect());
        assertTrue(attributed().advice().contains("Cluster Bootstrap"), attributed().advice());
    }

    @Test
    void aDefectExcusesOnlyADuplicateAndOnlyWhileItsMemberRuns() {
        start(3, 20);
        startEntity(1);
        decide(2, false, Set.of(1L), new Report(2, 1), new Report(3, 1));
        pass(30);
        member(1).stalls.add(new Stall(0, nowNanos));
        member(2).state = new MemberState(OwnStatus.UP, Set.of(2L, 3L));
        member(3).state = member(2).state;
        assertEquals("long-pause", excuse("one-entity", "n1", "n2"));
        assertEquals(NONE, excuse("numbers-are-unique", "n1", "n2"));
        assertEquals(NONE, excuse("one-entity", "n2", "n3"));

        member(1).life.exited(nowNanos);
        members.add(new FakeMember(1, Duration.ofSeconds(20)));
        assertEquals(NONE, excuse("one-entity", "n1", "n2"));
        Violation later = KnownDefects.attribute(Violation.of("one-entity", List.of("n1", "n2"), "twice"), history);
        assertEquals("one-entity beyond a defect", later.signature());
    }

    @Test
    void aSplitExcusesDuplicatesOnlyBetweenItsSides() {
        start(4, 20);
        decide(3, true, Set.of(1L), new Report(1, 3), new Report(2, 1), new Report(3, 1), new Report(4, 1));
        pass(20);
        member(1).state = new MemberState(OwnStatus.UP, Set.of(1L, 2L));
        member(2).state = member(1).state;
        member(3).state = new MemberState(OwnStatus.UP, Set.of(3L, 4L));
        member(4).state = member(3).state;
        assertEquals("second-failure", excuse("one-singleton", "n2", "n4"));
        assertEquals(NONE, excuse("one-singleton", "n3", "n4"));
    }

    @Test
    void aBypassedOwnerExcusesNoLaterInstance() {
        start(3, 20);
        startSingleton(2, new SingletonStart.OtherReason());
        startSingleton(3, new SingletonStart.HandedOver("n1"));
        assertEquals("rolling-update", excuse("one-singleton", "n2", "n3"));
        pass(60);
        startSingleton(2, new SingletonStart.OtherReason());
        assertEquals(NONE, excuse("one-singleton", "n2", "n3"));
    }

    @Test
    void aDataRaceFollowsNoDefect() {
        start(3, 20);
        downOnStaleReports();
        pass(60);
        Violation race = Violation.of("no-data-race", List.of("n1"), "two threads write");
        assertEquals(race, KnownDefects.attribute(race, history));
    }

    @Test
    void aShortStableAfterExcusesNothing() {
        start(3, 5);
        downOnStaleReports();
        pass(60);
        assertEquals(NONE, excuse("one-singleton", "n1", "n3"));
    }

    private String excuse(String invariant, String... nodes) {
        return KnownDefects.excuse(Violation.of(invariant, List.of(nodes), "twice"), history).map(KnownDefect::id)
                .orElse(NONE);
    }

    private void loseMajority() {
        start(3, 20);
        member(1).life.exited(nowNanos);
        member(2).life.exited(nowNanos);
        pass(25);
        decide(3, false, Set.of(3L), new Report(3, 1), new Report(3, 2));
        member(3).life.left(nowNanos);
    }

    private void downOnStaleReports() {
        decide(3, true, Set.of(1L, 2L), new Report(1, 2), new Report(2, 1), new Report(3, 1), new Report(3, 2));
    }

    private void start(int nodes, int stableAfterSeconds) {
        for (long uid = 1; uid <= nodes; uid++) {
            members.add(new FakeMember(uid, Duration.ofSeconds(stableAfterSeconds)));
        }
    }

    private FakeMember member(int uid) {
        return members.get(uid - 1);
    }

    private void decide(long decider, boolean indirect, Set<Long> downed, Report... reports) {
        Set<Long> all = LongStream.rangeClosed(1, members.size()).boxed().collect(Collectors.toSet());
        history.add(new ResolverDecision(nowNanos, decider, indirect, all, downed, Set.of(reports)));
    }

    private void startSingleton(int uid, SingletonStart.Reason reason) {
        history.singletonStarted(member(uid).life, "/system/job", reason, () -> true);
    }

    private void startEntity(int uid) {
        history.entityStarted(member(uid).life, "/system/sharding/Cart/1/1", "/system/job", () -> true);
    }

    private void pass(int seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    private Violation attributed() {
        return KnownDefects.attribute(Violation.of("available", List.of(), "no reply"), history);
    }

    private String defect() {
        return attributed().defect().map(KnownDefect::id).orElse(NONE);
    }
}
