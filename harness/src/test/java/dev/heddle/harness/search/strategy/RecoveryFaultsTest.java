package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.DiskLoss;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.LossLimit;
import dev.heddle.harness.world.NodeLoss;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.NodeDisk;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The faults that a nemesis aims at recoveries, and the limits that it keeps. */
class RecoveryFaultsTest {
    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    private static final Round.Bounds BOUNDS =
            new Round.Bounds(Limits.ofTime(Duration.ofSeconds(90)), Duration.ofSeconds(30), 0, 0);

    /** Returns the faults and repairs of some executions on three nodes, each of which writes twice when it starts. */
    private static List<List<Event>> executions(List<LossLimit> limits, FaultKind... faults) {
        return executions(limits, new FuzzSettings(Workload.NONE, 0, 0, Set.of(faults), Map.of()));
    }

    private static List<List<Event>> executions(List<LossLimit> limits, FuzzSettings settings) {
        return IntStream.range(0, 200).mapToObj(seed -> {
            Bench bench = new Bench(3, NetworkKind.FIFO, Timing.SIMULATED, limits);
            bench.onStart = node -> {
                node.disk().changesFiles();
                bench.send(node.name(), node.name(), "recover", () -> {
                    node.disk().write("epoch");
                    node.disk().write("log");
                });
            };
            bench.bootBeforeFirstRound();
            Strategy strategy = new Round(settings, BOUNDS, Profile.draw(0, new Rng(seed)), new Rng(~seed));
            for (Action next = strategy.choose(bench.world); next != null; next = strategy.choose(bench.world)) {
                bench.apply(next);
                bench.world.endStep();
            }
            return bench.world.history().events().stream()
                    .filter(event -> event instanceof At && At.plain(event) instanceof Event.External).toList();
        }).toList();
    }

    private static long count(List<List<Event>> executions, String pattern) {
        return executions.stream().map(events -> events.stream().map(At::plain).map(Event::line).toList())
                .filter(lines -> Pattern.compile(pattern).matcher(String.join(";", lines)).find()).count();
    }

    @Test
    void aRestartedNodeCrashesBetweenTwoWritesAndAgainInItsNextRecovery() {
        List<List<Event>> executions = executions(List.of(), Crash.KIND);
        String torn = "crash \\1 during [^;]* after write 1[^;]*;";

        long hits = count(executions, "recover (n.);" + torn);
        assertTrue(hits > executions.size() / 40, hits + " of " + executions.size());
        assertTrue(count(executions, "recover (n.);crash \\1 during [^;]*;recover \\1;crash \\1 during") > 0);
    }

    @Test
    void aHalfRecoveredNodeMeetsThePeerThatDidNotSeeItsRecovery() {
        assertTrue(count(executions(List.of(), Crash.KIND),
                "crash (n.);recover (n.);crash \\2 during [^;]*;crash n.;recover \\1;recover \\2") > 0);
    }

    @Test
    void aNodeRestartsWhileAllItsPeersStall() {
        assertTrue(count(executions(List.of(), Crash.KIND, Faults.PAUSE),
                "crash (n.)[^;]*;pause n. (\\S+);pause n. \\2;recover \\1") > 2);
    }

    @Test
    void onlyOneNodeLosesItsDiskUnlessTheScenarioAllowsMore() {
        Function<List<List<Event>>, Long> mostVictims = executions -> executions.stream()
                .map(events -> events.stream().map(At::plain).filter(DiskLoss.class::isInstance).distinct().count())
                .max(Comparator.naturalOrder()).orElseThrow();

        assertEquals(1, mostVictims.apply(executions(List.of(), Crash.KIND, DiskLoss.KIND)));
        assertEquals(3, mostVictims
                .apply(executions(List.of(new LossLimit(NodeLoss.DISK, 1, CATCH_UP)), Crash.KIND, DiskLoss.KIND)));
    }

    @Test
    void noTwoNodesLosePowerWithoutTimeToRecoverInBetween() {
        List<LossLimit> limits = List.of(new LossLimit(NodeLoss.POWER, 1, CATCH_UP));

        assertTrue(executions(List.of(), Crash.KIND, Outage.KIND).stream().anyMatch(RecoveryFaultsTest::exceeds));
        assertFalse(executions(limits, Crash.KIND, Outage.KIND).stream().anyMatch(RecoveryFaultsTest::exceeds));
    }

    /** Returns true if a node loses power before the last other one that did has run for the time to catch up. */
    private static boolean exceeds(List<Event> events) {
        List<String> victim = List.of();
        long upNanos = 0;
        for (Event event : events) {
            if (At.plain(event).isRepair() && event.nodes().equals(victim)) {
                upNanos = event.atNanos();
            } else if (event.line().endsWith("with power loss")) {
                if (!victim.isEmpty() && !event.nodes().equals(victim)
                        && event.atNanos() - CATCH_UP.toNanos() < upNanos) {
                    return true;
                }
                victim = event.nodes();
                upNanos = Long.MAX_VALUE;
            }
        }
        return false;
    }

    @Test
    void anOutageKeepsThePowerOnIfTheUserHasRuledItsLossOut() {
        FuzzSettings settings = new FuzzSettings(Workload.NONE, 0, 0, Set.of(Crash.KIND, Outage.KIND),
                Map.of("power-loss", 0.0, "power-loss-point", 0.0));

        assertEquals(0, count(executions(List.of(), settings), "with power loss"));
    }

    @Test
    void aCrashAtARenameIsRecordedAsOneAfterAWrite() {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        bench.boot();
        NodeDisk disk = bench.node("n1").disk();
        Pending step = bench.send("n1", "n1", "save", () -> List.of("write", NodeDisk.RENAME, "write", NodeDisk.RENAME,
                "write").forEach(name -> disk.done(DiskPoint.Operation.WRITE, name)));
        Action crash = CrashPoint.attemptAtRename(bench.world, step, disk.renames() + 2, false);

        bench.apply(new Intervention(0, crash));

        assertEquals("crash n1 during deliver n1 -> n1 save #1 after write 4", crash.toEvent().line());
    }

    @Test
    void inAsynchronousTimeALossCountsForTheWholeExecution() {
        Bench bench = new Bench(3, NetworkKind.FIFO, Timing.ASYNCHRONOUS,
                List.of(new LossLimit(NodeLoss.PROCESS, 1, CATCH_UP)));
        bench.boot();
        bench.crash("n1");
        bench.apply(bench.arm("n3", "tick", World.EPOCH_NANOS + 2 * CATCH_UP.toNanos()));

        assertFalse(bench.follow("crash n2"));
    }

    @Test
    void aReplayDoesNotExceedALimitEither() {
        Bench bench =
                new Bench(3, NetworkKind.FIFO, Timing.SIMULATED, List.of(new LossLimit(NodeLoss.PROCESS, 1, CATCH_UP)));
        bench.boot();

        assertTrue(bench.follow("at 1s crash n1"));
        assertFalse(bench.follow("at 20s crash n2"));
        assertTrue(bench.follow("at 20s recover n1"));
        assertFalse(bench.follow("at 24s crash n2"));
        bench.arm("n3", "tick", World.EPOCH_NANOS + Duration.ofSeconds(26).toNanos());
        bench.apply(bench.world.time().next());
        assertTrue(bench.follow("at 27s crash n2"));
    }
}
