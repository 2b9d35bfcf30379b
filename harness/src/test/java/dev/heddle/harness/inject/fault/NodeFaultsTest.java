package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.run.MoveNames;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeClock;
import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.DiskException;
import dev.heddle.harness.world.disk.SyncDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests disk faults, clock faults and message corruption. */
class NodeFaultsTest {
    private final Bench bench = Bench.up(2, NetworkKind.UDP);

    @Test
    void pendingStorageErrorCannotBeInjectedAgain() {
        assertTrue(bench.follow("storage-error n2 write"));
        assertFalse(bench.follow("storage-error n2 write"));
        assertFalse(bench.follow("storage-error n9 write"));
        bench.send("n1", "n2", "a", () -> bench.node("n2").disk().write("x"));
        Failure[] failure = {null};
        assertThrows(DiskException.class, () -> bench.follow("deliver n1 -> n2 a #1"));
        assertTrue(bench.follow("storage-error n2 write"));
    }

    private Set<String> drawnStorageErrors() {
        Rng rng = new Rng(1);
        return IntStream.range(0, 300).mapToObj(i -> StorageError.KIND.moves().get(0).at(bench.world, i % 3, rng))
                .map(action -> action.toEvent().line().replace("storage-error n1 ", "")).collect(Collectors.toSet());
    }

    @Test
    void onlyErrorsOfFilesAreDrawnToStrikePartway() {
        assertEquals(Set.of("read", "write", "torn"), drawnStorageErrors());
        bench.node("n1").disk().changesFiles();
        assertEquals(Set.of("read", "write", "write partway", "write #2 partway", "write #3 partway", "full",
                "full partway"), drawnStorageErrors());
    }

    @Test
    void aPlainErrorDoesNotInheritTheFormOfAnEarlierOne() {
        assertTrue(bench.follow("storage-error n2 write partway"));
        assertTrue(bench.node("n2").disk().isDuePartway(DiskError.WRITE));
        assertThrows(DiskException.class, () -> bench.node("n2").disk().write("x"));
        assertTrue(bench.follow("storage-error n2 write"));
        assertFalse(bench.node("n2").disk().isDuePartway(DiskError.WRITE));
    }

    @Test
    void failureCausedByAStorageErrorIsNotReported() {
        bench.follow("storage-error n2 read");
        try {
            bench.node("n2").disk().records();
        } catch (DiskException e) {
            bench.world.port().failed(new Failure(1, "n2", new IllegalStateException("cannot go on", e)));
        }
        assertNull(bench.world.cluster().failure());
        bench.world.port().failed(new Failure(1, "n2", new IllegalStateException("its own")));
        assertEquals("its own", bench.world.cluster().failure().cause().getMessage());
    }

    @Test
    void theErrorsOutliveACrashButNotTheExecution() {
        bench.follow("storage-error n2 read");
        bench.crash("n2");
        assertTrue(bench.node("n2").disk().isDue(DiskError.READ));
        bench.world.reset(1);
        assertFalse(bench.node("n2").disk().isDue(DiskError.READ));
    }

    @Test
    void howMuchSurvivesDependsOnSeedNodeAndIncarnationOnly() {
        Set<List<Integer>> seen = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            List<Integer> first = torn(seed);
            assertEquals(first, torn(seed));
            seen.add(first);
        }
        assertTrue(seen.size() > 5, seen.toString());
    }

    private List<Integer> torn(long seed) {
        bench.world.stopAll();
        bench.world.reset(seed);
        bench.boot();
        List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            List.of("a", "b", "c", "d", "e").forEach(bench.node("n2").disk()::write);
            bench.follow("storage-error n2 torn");
            bench.crash("n2");
            sizes.add(bench.node("n2").disk().syncedCount());
            bench.recover("n2");
        }
        return sizes;
    }

    private void save(String node, String record) {
        bench.node(node).disk().write(record);
        bench.node(node).disk().sync();
    }

    @Test
    void aNodeThatIsDownGetsAnEmptyDiskThatIsNotFull() {
        Node node = bench.node("n2");
        save("n2", "a");
        assertFalse(bench.follow("lose-disk n2"));
        bench.crash("n2");
        bench.follow("storage-error n2 full");
        assertTrue(bench.follow("lose-disk n2"));
        bench.recover("n2");
        assertEquals(List.of(), node.disk().records());
        assertEquals(0, node.disk().syncedCount());
        assertFalse(node.disk().isDue(DiskError.FULL));
    }

    @Test
    void aSlowDiskNeedsSimulatedTimeAndIsDrawnOnlyForAnApplicationWithFiles() {
        assertFalse(bench.follow("slow-disk n1 3s"));
        Bench timed = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        timed.boot();
        timed.node("n2").markAsServer();
        timed.node("n2").disk().changesFiles();
        assertFalse(Faults.SLOW_DISK.appliesTo(timed.world));
        assertFalse(timed.follow("slow-disk n2 3s"));
        timed.node("n1").disk().changesFiles();
        assertTrue(Faults.SLOW_DISK.appliesTo(timed.world));
    }

    @Test
    void aSlowDiskOutlivesACrashButNotTheExecution() {
        Bench timed = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        timed.boot();
        SyncDelay delay = timed.node("n1").disk().syncDelay();
        ExternalAction fault = Faults.slowDisk("n1", Duration.ofSeconds(3));
        assertEquals(Faults.VOCABULARY.parse("slow-disk n1 3s"), fault.toEvent());
        timed.apply(fault);
        assertFalse(timed.world.cluster().isHealthy(0));
        timed.crash("n1");
        assertEquals(timed.world.nowNanos() + 3_000_000_000L, delay.endNanos());
        timed.world.reset(1);
        assertFalse(delay.isActive(timed.world.nowNanos()));
    }

    @Test
    void clockSkewAffectsOnlyOneNode() {
        Node node = bench.node("n2");
        assertTrue(bench.follow("skew n2 +500ms"));
        assertFalse(bench.follow("skew n2 +500ms"));
        assertEquals(500_000_000L, node.clock().wallNanos(0));
        assertEquals(0, node.clock().monotonicNanos(0));
        assertEquals(0, bench.node("n1").clock().wallNanos(0));
        assertTrue(bench.follow("skew n2 -20ms"));
        assertEquals(-20_000_000L, node.clock().wallNanos(0));
        assertEquals(7, node.clock().monotonicNanos(7));
        assertTrue(bench.follow("skew n2 +0ms"));
        assertFalse(bench.follow("skew n2 +0ms"));
        assertEquals(3, node.clock().wallNanos(3));
    }

    @Test
    void clocksSurviveACrash() {
        Node node = bench.node("n2");
        bench.follow("skew n2 +100ms");
        bench.crash("n2");
        bench.recover("n2");
        assertEquals(100_000_000L, node.clock().wallNanos(0));
        bench.world.reset(1);
        assertEquals(0, node.clock().wallNanos(0));
    }

    @Test
    void driftMovesBothClocksUntilItsOffsetIsReached() {
        for (int sign : List.of(1, -1)) {
            NodeClock clock = NodeClock.EXACT.steppedTo(7, 0).driftingTo(7 + sign * 10, 0);
            assertEquals(60 + sign * 5, clock.monotonicNanos(60));
            assertEquals(1007 + sign * 10, clock.wallNanos(1000));
            for (long reading = 0; reading < 200; reading++) {
                long lateNanos = clock.monotonicNanos(clock.trueNanos(reading)) - reading;
                assertTrue(lateNanos == 0 || lateNanos == 1, "at " + reading);
            }
        }
    }

    @Test
    void clocksAreDrawnWithinTheBound() {
        Rng rng = new Rng(1);
        Set<Long> drawn = new HashSet<>();
        for (int i = 0; i < 5000; i++) {
            Action action = Skew.KIND.moves().get(0).at(bench.world, 1, rng);
            if (action != null) {
                bench.apply(action);
                drawn.add(((Skew) action).aheadMillis());
            }
        }
        assertTrue(drawn.contains(0L) && drawn.size() > 900, drawn.size() + " different ones");
        assertTrue(drawn.stream().allMatch(millis -> Math.abs(millis) <= 500));
    }

    @Test
    void corruptedMessageReplacesTheOriginal() {
        Bench fifo = Bench.up(2, NetworkKind.FIFO);
        fifo.send("n1", "n2", "b!");
        fifo.deliverAll();
        fifo.log.clear();
        fifo.send("n1", "n2", "b");
        fifo.send("n1", "n2", "c");
        assertFalse(fifo.follow("corrupt n1 -> n2 c #1 variant 1"), "nothing passes by what was sent before");
        assertFalse(fifo.follow("corrupt n1 -> n2 b #1 variant 3"));
        assertTrue(fifo.follow("corrupt n1 -> n2 b #1 variant 1"));
        assertEquals("corrupt n1 -> n2 b #1 variant 1", fifo.last());
        assertFalse(fifo.follow("deliver n1 -> n2 b #1"));
        assertTrue(fifo.follow("deliver n1 -> n2 b! #2"), "its occurrence is its own");
        assertTrue(fifo.follow("deliver n1 -> n2 c #1"));
        assertEquals(List.of("n1 -> n2 b!", "n1 -> n2 c"), fifo.log);
    }

    @Test
    void aCorruptedMessageKeepsItsTurnInARecoveryPhase() {
        bench.send("n1", "n2", "before");
        bench.deliverAll();
        ToyMessage first = bench.send("n1", "n2", "first");
        bench.send("n2", "n1", "second");
        assertTrue(bench.follow("corrupt n2 -> n1 second #1 variant 1"));
        assertSame(first, bench.world.model().oldest());
    }

    @Test
    void onlyWhatCrossesTheNetworkIsCorrupted() {
        bench.send("n1", "n1/x", "within");
        bench.sendLossless("n1", "n2", "notice");
        assertFalse(bench.follow("corrupt n1 -> n1/x within #1 variant 1"));
        assertFalse(bench.follow("corrupt n1 -> n2 notice #1 variant 1"));
    }

    @Test
    void allFaultsExcludesCorruption() {
        for (NetworkKind network : NetworkKind.values()) {
            assertFalse(Faults.all(network).contains(Corrupt.KIND));
            assertTrue(Faults.all(network).containsAll(Set.of(ThrowFault.KIND, StorageError.KIND, Skew.KIND)));
            assertFalse(Faults.of(network).contains(ThrowFault.KIND));
        }
        assertEquals(
                List.of("crash", "partition", "sever", "reset", "exception", "storage", "skew",
                        "service", "delay", "pause", "shutdown", "slow-service", "outage", "scale-out", "upgrade",
                        "too-many-connections", "hang", "half-open", "http-error", "new-address", "dns", "surge",
                        "slow-disk"),
                Faults.ids(Faults.all(NetworkKind.FIFO)));
    }

    @Test
    void movesAreKnownByTheirNames() {
        assertEquals(
                List.of(
                        "deliver", "timer", "task", "next", "command", "split-write", "join-writes",
                        "chunk-response", "lose-datagram", "crash", "power-loss", "crash-point", "power-loss-point",
                        "recover", "cut", "split", "heal", "sever", "reset", "cut-off", "disconnect", "drop",
                        "duplicate", "exception", "storage", "skew", "corrupt", "service", "fail-call",
                        "cut-off-reply", "close-on-reuse", "delay", "trickle", "pause", "shutdown", "slow-service",
                        "slow-peer", "trickle-reply", "outage", "scale-out", "upgrade", "roll-back",
                        "too-many-connections",
                        "hang", "stall-reply", "lose-connect", "lose-close", "black-hole", "forget-idle",
                        "error-before", "error-after", "new-address", "dns", "surge", "slow-disk", "disk-loss"),
                MoveNames.all());
        assertEquals("partition", PartitionFault.KIND.id());
    }
}
