package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Reset;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CascadeTest {
    private static final Duration REACTION = Duration.ofSeconds(30);
    private static final Limits LIMITS = Limits.ofTime(Duration.ofSeconds(90));

    private static FuzzSettings settings(Map<String, Double> weights, FaultKind... faults) {
        return new FuzzSettings(Workload.NONE, 0, 0, Set.of(faults), weights);
    }

    /** Returns the faults and repairs of each of 300 executions that has a cascade. */
    private static List<List<Event>> executions(FuzzSettings settings, Limits limits) {
        return IntStream.range(0, 300).filter(seed -> Profile.draw(0, new Rng(seed)).cascade() > 0)
                .mapToObj(seed -> {
                    Bench bench = new Bench(5, NetworkKind.FIFO, Timing.SIMULATED);
                    bench.bootBeforeFirstRound();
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
    void anExecutionHasTwoToFourFaultsAndOnlyTheEnabledRepairs() {
        List<List<Event>> executions = executions(settings(Map.of("recover", 0.0), Crash.KIND), LIMITS);

        assertEquals(Set.of(2, 3, 4), executions.stream().map(List::size).collect(Collectors.toSet()));
        assertTrue(executions.stream().flatMap(List::stream).allMatch(event -> At.plain(event) instanceof Crash));
    }

    @Test
    void theSecondFaultOftenStrikesWhileTheSystemReactsToTheFirst() {
        List<List<Event>> executions = executions(settings(Map.of(), Crash.KIND), LIMITS);

        long during = executions.stream().map(events -> events.get(1).atNanos() - events.get(0).atNanos())
                .filter(gap -> gap > REACTION.toNanos() / 6 && gap < REACTION.toNanos()).count();
        assertTrue(during > executions.size() / 3, during + " of " + executions.size());
    }

    @Test
    void aFaultThatWasNoticedOftenMovesToOtherNodesAsItEnds() {
        List<List<Event>> executions = executions(settings(Map.of(), Crash.KIND, PartitionFault.KIND), LIMITS);
        long moving = executions.stream().filter(CascadeTest::isMovingFault).count();
        assertTrue(moving > executions.size() / 8, moving + " of " + executions.size());
    }

    private static boolean isMovingFault(List<Event> events) {
        if (events.size() != 3 || !events.get(1).ends(events.get(0))) {
            return false;
        }
        ExternalAction first = (ExternalAction) At.plain(events.get(0));
        ExternalAction second = (ExternalAction) At.plain(events.get(2));
        long repairNanos = events.get(1).atNanos();
        return Collections.disjoint(first.victims(), second.victims())
                && repairNanos - events.get(0).atNanos() > REACTION.toNanos() / 6
                && events.get(2).atNanos() - repairNanos < Duration.ofSeconds(1).toNanos();
    }

    @Test
    void healingOneFaultLeavesTheOthers() {
        assertTrue(executions(settings(Map.of(), PartitionFault.KIND), LIMITS).stream()
                .anyMatch(events -> IntStream.range(3, events.size())
                        .anyMatch(i -> events.get(i - 1).ends(events.get(0))
                                && events.get(i).atNanos() == events.get(i - 1).atNanos()
                                && At.plain(events.get(i)).equals(At.plain(events.get(0))))));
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
        assertFalse(Cascade.isPossible(settings(Map.of("recover", 1.0), Crash.KIND)));
    }

    @Test
    void theOtherStrategyKeepsTheMinorFaults() {
        FuzzSettings settings = settings(Map.of(), Crash.KIND, Reset.KIND);
        assertEquals(Set.of(Reset.KIND), Cascade.withMinorFaults(settings).faults());
    }
}
