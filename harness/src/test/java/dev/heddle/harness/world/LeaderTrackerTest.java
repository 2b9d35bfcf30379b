package dev.heddle.harness.world;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderTrackerTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Bench bench = new Bench(NODES.size(), NetworkKind.FIFO, Timing.SIMULATED);
    private final LeaderTracker tracker = bench.world.leadership();

    @BeforeEach
    void boot() {
        bench.boot();
    }

    /** Lets a node send heartbeats for three seconds, each of which gets two replies. */
    private void sendHeartbeats(String sender) {
        for (int beat = 0; beat < 10; beat++) {
            bench.arm(sender, "beat", bench.world.nowNanos() + TimeUnit.MILLISECONDS.toNanos(300));
            settle();
            NODES.stream().filter(peer -> !peer.equals(sender)).forEach(peer -> bench.send(sender, peer, "ping", () -> {
                bench.send(peer, sender, "pong");
                bench.send(peer, sender, "status");
            }));
            settle();
        }
    }

    private void settle() {
        bench.world.endStep();
        while (bench.world.time().next() != null) {
            bench.apply(bench.world.time().next());
        }
    }

    @Test
    void theNodeThatOpensTheConversationsLeads() {
        sendHeartbeats("n2");
        assertEquals(List.of(bench.node("n2")), tracker.leaders());
        bench.cut("n2", "n1");
        sendHeartbeats("n3");
        assertEquals(List.of(bench.node("n3")), tracker.leaders());
        assertEquals(1, tracker.changes());
    }

    @Test
    void aGuessThatKeepsChangingWithoutAFaultIsGivenUp() {
        List.of("n1", "n2", "n3", "n1").forEach(this::sendHeartbeats);

        assertEquals(List.of(), tracker.leaders());
        assertEquals(0, tracker.changes());
    }

    @Test
    void aReportOfTheHighestTermOverridesTheTraffic() {
        bench.world.report(bench.node("n1"), RaftReport.Kind.LEADS, 2, "");
        bench.world.report(bench.node("n3"), RaftReport.Kind.LEADS, 1, "");
        sendHeartbeats("n2");
        assertEquals(List.of(bench.node("n1")), tracker.leaders());
    }
}
