package dev.heddle.harness.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.delivery.Harm;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
        bench.apply(new Command("c1", "n1", "get"));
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
        assertFalse(port.excuses().coverTroubleOn(bench.node("n1")));
        assertTrue(port.excuses().coverTroubleOn(bench.node("n3")));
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

    private boolean mayThrow(Throwable thrown, boolean afterErrorStatus) {
        return port.excuses().coverClientException(bench.node("n1"), thrown, afterErrorStatus);
    }
}
