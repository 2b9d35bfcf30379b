package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Surge;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutTest {

    /** Returns the time between the first two upgrades. */
    private static long gapNanos(Duration minimum, long seed) {
        Bench bench = new Bench(3, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.nodes().forEach(node -> node.deploy(AppVersion.OLD));
        bench.boot();
        Agenda agenda = new Agenda(bench.world, Long.MAX_VALUE);
        FuzzSettings settings =
                new FuzzSettings(Workload.NONE, 0, 0, Set.of(Faults.named("upgrade")), Map.of(), minimum,
                        SweepLimits.NO_SWEEP);
        Rollout rollout = new Rollout(settings, new FaultSelector(settings, Profile.PLAIN),
                new CommandMove(Workload.NONE, 0), new Rng(seed));
        List<Long> times = new ArrayList<>();
        while (times.size() < 2) {
            bench.world.nodes().forEach(node -> node.handle((NodeProcess) () -> {}));
            rollout.plan(bench.world, agenda);
            Action upgrade = agenda.next();
            bench.apply(upgrade);
            times.add(bench.world.nowNanos());
            String node = upgrade.toEvent().nodes().get(0);
            assertTrue(bench.follow("crash " + node) && bench.follow("recover " + node));
        }
        return times.get(1) - times.get(0);
    }

    @Test
    void aSurgeAddsANodeWithTheNewVersionBeforeAnyShutsDown() {
        Bench bench = new Bench(3, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.nodes().forEach(node -> node.deploy(AppVersion.OLD));
        Surge.MOVE.beforeBoot(bench.world, new Rng(1)).forEach(bench::apply);
        assertTrue(bench.follow("boot n1") && bench.follow("boot n2"));
        bench.world.nodes().stream().limit(2).forEach(node -> node.handle((NodeProcess) () -> {}));
        FuzzSettings settings =
                new FuzzSettings(Workload.NONE, 0, 0, Set.of(Faults.named("upgrade"), Surge.KIND), Map.of());
        Agenda agenda = new Agenda(bench.world, Long.MAX_VALUE);

        new Rollout(settings, new FaultSelector(settings, Profile.PLAIN), new CommandMove(Workload.NONE, 0), new Rng(1))
                .plan(bench.world, agenda);
        bench.apply(agenda.next());
        bench.apply(agenda.next());

        assertTrue(bench.world.nodes().stream().allMatch(Node::up));
        assertEquals(List.of(AppVersion.OLD, AppVersion.OLD, AppVersion.NEW),
                bench.world.nodes().stream().map(Node::version).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void theShortestGapBetweenUpgradesIsTheConfiguredOne(int seconds) {
        long shortest = LongStream.range(0, 50).map(seed -> gapNanos(Duration.ofSeconds(seconds), seed)).min()
                .orElseThrow();
        assertEquals(seconds, TimeUnit.NANOSECONDS.toSeconds(shortest));
    }
}
