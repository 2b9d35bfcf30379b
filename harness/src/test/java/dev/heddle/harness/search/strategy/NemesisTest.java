package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Reset;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.StoppableProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NemesisTest {
    private static final Duration REACTION = Duration.ofSeconds(30);
    private static final Limits LIMITS = Limits.ofTime(Duration.ofSeconds(90));

    private static FuzzSettings settings(Map<String, Double> weights, FaultKind... faults) {
        return new FuzzSettings(Workload.NONE, 0, 0, Set.of(faults), weights);
    }

    /** Returns the faults and repairs of each of 300 executions that has a nemesis. The node n3 leads. */
    private static List<List<Event>> executions(FuzzSettings settings, Limits limits) {
        return IntStream.range(0, 300).filter(seed -> Profile.draw(0, new Rng(seed)).nemesisFaults() > 0)
                .mapToObj(seed -> {
                    Bench bench = new Bench(5, NetworkKind.FIFO, Timing.SIMULATED);
                    bench.bootBeforeFirstRound();
                    if (settings.faults().contains(Shutdown.KIND)) {
                        StoppableProcess.runOnEachNode(bench.world);
                    }
                    bench.world.report(bench.node("n3"), RaftReport.Kind.LEADS, 1, "");
                    Strategy strategy = new Round(settings, new Round.Bounds(limits, REACTION, 0, 0),
                            Profile.draw(0, new Rng(seed)), new Rng(~seed));
                    List<Event> events = new ArrayList<>();
                    for (Action next = strategy.choose(bench.world); next != null;
                            next = strategy.choose(bench.world)) {
                        events.add(next.toEvent());
                        bench.apply(next);
                    }
                    return events;
                }).toList();
    }

    @Test
    void anExecutionHasOnlyTheEnabledRepairs() {
        List<List<Event>> executions = executions(settings(Map.of("recover", 0.0), Crash.KIND), LIMITS);

        assertTrue(executions.stream().map(List::size).collect(Collectors.toSet()).containsAll(Set.of(2, 3, 4, 5)));
        assertTrue(executions.stream().flatMap(List::stream).allMatch(event -> At.plain(event) instanceof Crash));
    }

    @Test
    void theSecondFaultOftenStrikesWhileTheSystemReactsToTheFirst() {
        List<List<Event>> executions = executions(settings(Map.of(), Crash.KIND), LIMITS);

        long during = executions.stream().filter(events -> events.size() > 1)
                .map(events -> events.get(1).atNanos() - events.get(0).atNanos())
                .filter(gap -> gap > REACTION.toNanos() / 6 && gap < REACTION.toNanos()).count();
        assertTrue(during > executions.size() / 3, during + " of " + executions.size());
    }

    @Test
    void aFaultOftenMovesToOtherNodesAsItEnds() {
        List<List<Event>> executions = executions(settings(Map.of(), Crash.KIND, PartitionFault.KIND), LIMITS);
        long moving = executions.stream().filter(NemesisTest::hasMovingFault).count();
        assertTrue(moving > executions.size() / 8, moving + " of " + executions.size());
    }

    private static boolean hasMovingFault(List<Event> events) {
        return IntStream.range(1, events.size()).anyMatch(i -> At.plain(events.get(i)).isRepair()
                && !At.plain(events.get(i - 1)).isRepair() && events.get(i).atNanos() == events.get(i - 1).atNanos());
    }

    @Test
    void theLeaderIsHitFarMoreOftenThanAnyOtherNode() {
        List<List<Event>> executions = executions(settings(Map.of(), Crash.KIND), LIMITS);
        long ofLeader = executions.stream().filter(events -> At.plain(events.get(0)).equals(new Crash("n3"))).count();
        assertTrue(ofLeader > executions.size() / 2, ofLeader + " of " + executions.size());
    }

    @Test
    void aShutdownHitsOneNodeOrSometimesTheWholeCluster() {
        List<List<Event>> executions = executions(settings(Map.of(), Shutdown.KIND), LIMITS);
        assertEquals(Set.of(1, 5), executions.stream().map(List::size).collect(Collectors.toSet()));
    }

    @Test
    void afterAnOutageTheNodesRestartInAnyOrder() {
        Set<Event> firstRestarts = executions(settings(Map.of(), Crash.KIND, Outage.KIND), LIMITS).stream()
                .filter(events -> events.size() > 5 && events.get(4).atNanos() == events.get(0).atNanos())
                .map(events -> At.plain(events.get(5))).collect(Collectors.toSet());
        assertEquals(5, firstRestarts.size(), firstRestarts::toString);
    }

    @Test
    void healingOneFaultLeavesTheOthers() {
        assertTrue(executions(settings(Map.of(), PartitionFault.KIND), LIMITS).stream()
                .anyMatch(events -> IntStream.range(3, events.size())
                        .anyMatch(i -> events.get(i - 1).ends(events.get(0))
                                && events.get(i).atNanos() == events.get(i - 1).atNanos()
                                && At.plain(events.get(i)).equals(At.plain(events.get(i - 2))))));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 600})
    void theFaultsSpreadOverTheWholeTimeAndNoFurther(int seconds) {
        Limits limits = Limits.ofTime(Duration.ofSeconds(seconds));
        long last = executions(settings(Map.of(), Crash.KIND), limits).stream().flatMap(List::stream)
                .mapToLong(Event::atNanos).max().orElseThrow();

        assertTrue(last > limits.nanos() / 2 && last < limits.nanos(), last + " ns");
    }

    @Test
    void theUsersWeightOfASeriousFaultDecidesAlone() {
        assertFalse(Nemesis.isPossible(settings(Map.of("recover", 1.0), Crash.KIND)));
    }

    @Test
    void theOtherStrategyKeepsTheMinorFaults() {
        FuzzSettings settings = settings(Map.of(), Crash.KIND, Reset.KIND);
        assertEquals(Set.of(Reset.KIND), Nemesis.withMinorFaults(settings).faults());
    }
}
