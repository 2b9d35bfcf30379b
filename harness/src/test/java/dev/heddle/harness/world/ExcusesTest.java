package dev.heddle.harness.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a fault excuses only what it hit. */
class ExcusesTest {
    private final Bench bench = new Bench(3, NetworkKind.FIFO, Timing.SIMULATED);
    private final Port port = bench.world.port();
    private int requests;
    private boolean silent = true;

    @BeforeEach
    void boot() {
        bench.boot();
    }

    private int request() {
        return request("get");
    }

    private int request(String text) {
        bench.apply(new Command("c1", "n1", text));
        bench.runToEnd();
        return requests++;
    }

    private boolean isExcused(int request) {
        return bench.world.cluster().excusesMissingReply(request);
    }

    private void heartbeat(String from, String to) {
        bench.send(from, to, "heartbeat");
        bench.world.endStep();
        bench.runToEnd();
    }

    private void letMinutesPass(int minutes) {
        bench.arm("n1", "later", bench.world.nowNanos() + TimeUnit.MINUTES.toNanos(minutes));
        bench.world.endStep();
        bench.runToEnd();
    }

    @Test
    void aCrashExcusesTheRequestsThatItsNodeHeldButNoLaterOnes() {
        int before = request();
        bench.crash("n1");
        int during = request();
        bench.recover("n1");
        int after = request();
        assertTrue(isExcused(before));
        assertTrue(isExcused(during));
        assertFalse(isExcused(after));
    }

    @Test
    void theCrashOfAnUnrelatedNodeExcusesNothing() {
        heartbeat("n2", "n3");
        int request = request();
        bench.crash("n2");
        assertFalse(isExcused(request));
        assertFalse(port.excuses().isAffected(bench.node("n1")));
        assertTrue(port.excuses().isAffected(bench.node("n3")));
    }

    @Test
    void aDeliveredErrorExcusesNoMissingReplyEvenInACluster() {
        heartbeat("n1", "n2");
        int request = request();
        port.marks().add(bench.node("n1"), Harm.ERROR);
        assertFalse(isExcused(request));
    }

    @Test
    void aPauseLosesRequestsOnlyIfPeersCanTakeOver() {
        int request = request();
        assertTrue(bench.follow("pause n1 10s"));
        assertFalse(isExcused(request));
        heartbeat("n1", "n2");
        assertFalse(isExcused(request), "n2 has never acted on the heartbeats");
        heartbeat("n2", "n1");
        assertTrue(isExcused(request));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "6, false"})
    void aHandOffMayLoseRequestsForSomeTimeAfterTheFaultHasEnded(int minutes, boolean excused) {
        heartbeat("n1", "n2");
        heartbeat("n2", "n3");
        bench.cut("n2", "n3");
        letMinutesPass(10);
        bench.heal("n2", "n3");
        letMinutesPass(minutes);
        assertEquals(excused, isExcused(request()));
    }

    /** Lets time pass in steps of a second, as it does in a system with heartbeats. */
    private void tick(int seconds) {
        for (int i = 0; i < seconds; i++) {
            bench.arm("n1", "tick", bench.world.nowNanos() + TimeUnit.SECONDS.toNanos(1));
            bench.world.endStep();
            bench.runToEnd();
        }
    }

    /** Crashes a member of a cluster, which loses a request. */
    private void crashMember() {
        port.contacts().joinsCluster(bench.node("n1"));
        request("lost");
        bench.crash("n3");
    }

    @ParameterizedTest
    @CsvSource({"STABLE, 10, true", "STABLE, 30, false", "CHANGING, 200, true", "UNKNOWN, 110, true",
        "UNKNOWN, 130, false"})
    void anExcuseEndsWhenTheClusterHasDealtWithTheFault(Stability stability, int seconds, boolean excused) {
        crashMember();
        bench.recover("n3");
        bench.stability = stability;
        tick(seconds);
        assertEquals(excused, isExcused(request()));
    }

    @ParameterizedTest
    @CsvSource({"10, true", "130, false"})
    void aLaterFaultExcusesOnlyAReplyThatWasNotOverdue(int seconds, boolean excused) {
        crashMember();
        bench.stability = Stability.STABLE;
        tick(30);
        int request = request();
        tick(seconds);
        assertFalse(isExcused(request), "the cluster has removed n3");
        bench.crash("n2");
        bench.stability = Stability.CHANGING;
        tick(3);
        assertEquals(excused, isExcused(request));
    }

    @Test
    void aRequestThatAStalledServerClosedUnreadIsExcused() {
        int request = request();
        port.turnedAway(request);
        assertFalse(isExcused(request));
        port.marks().add(bench.node("n1"), Harm.ERROR);
        assertTrue(isExcused(request));
    }

    @Test
    void aRequestMayWaitBehindOneThatWasHit() {
        request();
        port.marks().add(bench.node("n1"), Harm.LOSS);
        assertTrue(isExcused(request()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentConnectionExcusesUntilItHasFailed(boolean staysSilent) {
        int request = request();
        port.marks().addWhile(bench.node("n1"), Harm.SILENCE, () -> silent);
        silent = staysSilent;
        letMinutesPass(1);
        bench.apply(new BeginRecovery(1_000));
        assertEquals(staysSilent, isExcused(request));
    }

    @Test
    void aClientMayFailOnlyWithAnIoErrorATimeoutOrAnErrorStatus() {
        heartbeat("n1", "n2");
        assertFalse(mayThrow(new IOException(), false));
        bench.crash("n2");
        assertTrue(mayThrow(new IllegalStateException(new IOException()), false));
        assertTrue(mayThrow(new TimeoutException(), false));
        assertTrue(mayThrow(new NumberFormatException(), true));
        assertFalse(mayThrow(new NumberFormatException(), false));
        assertFalse(mayThrow(new StreamCorruptedException(), false));
        assertFalse(mayThrow(new AssertionError(new IOException()), true));
    }

    @Test
    void noRequestWaitsBehindOneThatNeverArrived() {
        bench.apply(new Command("c1", "n1", "get"));
        int lost = requests++;
        bench.drop(bench.world.network().active(0).get(0));
        assertTrue(isExcused(lost));
        assertFalse(isExcused(request()));
    }

    @ParameterizedTest
    @CsvSource({"get a, false", "get b, true"})
    void noRequestWaitsBehindOneThatAnEqualRequestHasOvertaken(String overtaking, boolean excused) {
        request("put a");
        port.marks().add(bench.node("n1"), Harm.LOSS);
        port.returned(request(overtaking), "c1", bench.node("n1"), null);
        assertEquals(excused, isExcused(request("get a")));
    }

    private void shareService() {
        bench.node("n3").markAsService();
        heartbeat("n1", "n3");
        heartbeat("n2", "n3");
    }

    @Test
    void aCrashLosesWorkBehindABrokerButNotBehindADatabase() {
        shareService();
        int request = request();
        bench.crash("n2");
        assertTrue(isExcused(request));
        bench.node("n3").limitConnections();
        assertFalse(isExcused(request));
        port.marks().addWhile(bench.node("n3"), Harm.SILENCE, () -> true);
        bench.apply(new BeginRecovery(1_000));
        assertTrue(isExcused(request));
    }

    @ParameterizedTest
    @CsvSource({"+500ms, false", "+5000ms, true"})
    void onlyALargeSkewActsThroughASharedService(String offset, boolean excused) {
        shareService();
        assertTrue(bench.follow("skew n2 " + offset));
        assertEquals(excused, port.excuses().isAffected(bench.node("n1")));
        assertEquals(excused, mayThrow(new IOException(), false));
        assertTrue(mayThrow(new NullPointerException(), true));
    }

    @ParameterizedTest
    @CsvSource({"-500ms, false", "-5000ms, true"})
    void aSmallSkewDisruptsOnlyTheApplicationsOwnProtocol(String offset, boolean excused) {
        port.contacts().joinsCluster(bench.node("n1"));
        port.contacts().joinsCluster(bench.node("n2"));
        assertTrue(bench.follow("skew n2 " + offset));
        int request = request();
        assertEquals(excused, isExcused(request));
        heartbeat("n1", "n2");
        assertTrue(isExcused(request));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "6, false"})
    void aPauseDoesNotExcuseAReplyThatWasLongOverdue(int minutes, boolean excused) {
        heartbeat("n2", "n1");
        heartbeat("n1", "n2");
        int request = request();
        letMinutesPass(minutes);
        assertTrue(bench.follow("pause n2 10s"));
        bench.apply(new BeginRecovery(1_000));
        assertEquals(excused, isExcused(request));
    }

    @Test
    void aForwardedCommandIsNoProtocol() {
        bench.send("c1", "n1", "get", () -> bench.send("n1", "n2", "get"));
        bench.world.endStep();
        bench.runToEnd();
        assertEquals(2, port.contacts().reachOf(bench.node("n1")).size());
        assertFalse(port.contacts().coordinates(bench.node("n1")));
    }

    @ParameterizedTest
    @CsvSource({"STARTING, NONE, VALID, EXPIRED", "RUNNING, NONE, NONE, NONE", "LEAVING, VALID, VALID, VALID"})
    void aPauseExcusesAFailedStartForATime(Excuses.ProcessStage stage, Excuse before, Excuse after, Excuse later) {
        Supplier<Excuse> excuse =
                () -> port.excuses().forFailedMain(bench.node("n1"), new TimeoutException(), stage, true);
        assertEquals(before, excuse.get());
        assertTrue(bench.follow("pause n1 10s"));
        assertEquals(after, excuse.get());
        letMinutesPass(2);
        assertEquals(later, excuse.get());
    }

    private Excuse excuseOf(String node) {
        return port.excuses().forTroubleOn(bench.node(node));
    }

    @Test
    void anExcuseLastsAsLongAsItsFaultAndTwoMinutesMore() {
        shareService();
        assertEquals(Excuse.NONE, excuseOf("n1"));
        bench.cut("n1", "n3");
        letMinutesPass(10);
        assertEquals(Excuse.VALID, excuseOf("n1"));
        bench.heal("n1", "n3");
        letMinutesPass(1);
        assertEquals(Excuse.VALID, excuseOf("n1"));
        letMinutesPass(2);
        assertEquals(Excuse.EXPIRED, excuseOf("n1"));
    }

    @ParameterizedTest
    @CsvSource({"4, VALID", "6, EXPIRED"})
    void aClusterGetsFiveMinutes(int minutes, Excuse excuse) {
        crashMember();
        bench.recover("n3");
        letMinutesPass(minutes);
        assertEquals(excuse, excuseOf("n1"));
    }

    @Test
    void noSymptomRenewsItsOwnExcuse() {
        Node node = bench.node("n1");
        port.marks().add(node, Harm.ERROR);
        port.marks().addWhile(node, Harm.SILENCE, () -> true);
        for (int minute = 0; minute < 3; minute++) {
            letMinutesPass(1);
            port.excuses().libraryStopsActorOn(node);
            bench.world.operator().crash(node);
            bench.world.operator().start(node);
            request();
        }
        assertEquals(Excuse.EXPIRED, excuseOf("n1"));
    }

    @Test
    void noRequestWaitsBehindOneThatWasLostLongAgo() {
        int lost = request();
        port.marks().add(bench.node("n1"), Harm.LOSS);
        letMinutesPass(6);
        assertTrue(isExcused(lost));
        assertFalse(isExcused(request()));
    }

    private Failure lostConnection() {
        shareService();
        bench.node("n3").limitConnections();
        return new Failure(0, "n1", new SQLException("the connection is closed", "08003"));
    }

    private List<String> questions() {
        return port.findings().stream().map(finding -> finding.violation().kind().split("@")[0]).toList();
    }

    @Test
    void anUncaughtDatabaseErrorIsExcusedOnlyShortlyAfterAFault() {
        Failure lost = lostConnection();
        bench.crash("n3");
        bench.recover("n3");
        letMinutesPass(1);
        port.failed(lost);
        assertEquals(List.of(), questions());
        letMinutesPass(1);
        port.failed(lost);
        assertEquals(List.of("late database error"), questions());
        assertNull(bench.world.cluster().failure());
    }

    @Test
    void theCrashOfAnotherClientExcusesNoDatabaseError() {
        Failure lost = lostConnection();
        bench.crash("n2");
        port.failed(lost);
        assertEquals(List.of("late database error"), questions());
    }

    @Test
    void aDeadThreadIsAFailureWithoutAFaultAndAQuestionDuringOne() {
        Failure lost = lostConnection();
        port.threadDied(bench.node("n1"), lost);
        assertEquals(lost, bench.world.cluster().failure());
        bench.crash("n3");
        port.threadDied(bench.node("n1"), lost);
        assertNull(bench.world.cluster().failure());
        assertEquals(List.of("dead thread"), questions());
    }

    @Test
    void anAftereffectIsForgottenOnlyOnceItIsOver() {
        port.marks().addAftereffect(() -> false);
        port.marks().addAftereffect(() -> true, () -> false);
        request();
        assertEquals(1, port.marks().aftereffects().size());
    }

    private boolean mayThrow(Throwable thrown, boolean afterErrorStatus) {
        return port.excuses().forClientException(bench.node("n1"), thrown, afterErrorStatus) == Excuse.VALID;
    }
}
