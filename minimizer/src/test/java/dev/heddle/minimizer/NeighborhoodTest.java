package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.minimizer.Neighborhood.Change;
import dev.heddle.minimizer.Neighborhood.Neighbor;
import dev.heddle.minimizer.engine.EngineExperiment;
import dev.heddle.minimizer.engine.Relay;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NeighborhoodTest {
    private static final ExecutionRecord NO_STEPS = new ExecutionRecord(List.of(), List.of(), List.of());

    private static Schedule timed(String... lines) {
        return new Schedule(Header.of("relay", 2, 7).withTiming(Timing.SIMULATED),
                Stream.of(lines).map(Faults.VOCABULARY::parse).toList());
    }

    private static List<Neighbor> passing(Neighborhood neighborhood, StepId... ids) {
        return neighborhood.passing(NO_STEPS, 0, List.of(), Arrays.asList(ids)).toList();
    }

    private static Minimized minimized(String end) {
        Schedule schedule = timed("at 1s command c1 -> n1 add 10", end);
        try (EngineExperiment experiment =
                new EngineExperiment(nodes -> Relay.of(nodes, 10), Set.of("limit"), RunOptions.of(schedule.header()))) {
            return LocalSearch.minimize(experiment, experiment.run(new Candidate(schedule, Matching.EQUAL)),
                    () -> false);
        }
    }

    @Test
    void aCandidateThatPassedDuringMinimizationIsNotReplayed() {
        Schedule empty = timed("at 1s recovery-phase 1s");
        Schedule failing = timed("at 1s command c1 -> n1 add 10", "at 1s recovery-phase 1s");
        Neighborhood neighborhood =
                new Neighborhood(failing, minimized("at 1s recovery-phase 1s").passed(), (other, any) -> {
                    assertNotEquals(empty, other);
                    return false;
                });
        assertEquals(List.of(new Neighbor(Change.REMOVED, 0, empty, failing)), passing(neighborhood));
    }

    @Test
    void aCandidateThatEndsAtAFixedTimeIsNotKnownToPass() {
        assertEquals(Map.of(), minimized("at 2s end").passed());
    }

    @Test
    void triesFourVariantsOfAVeryLongExecutionWhetherOrNotTheyAreKnown() {
        Schedule failing = ReductionsTest.execution("fire n1 A #1", "fire n1 B #1", "fire n1 C #1",
                "command c1 -> n1 a", "command c1 -> n1 b", "command c1 -> n1 c").schedule();
        BiPredicate<Schedule, StepListener> inflated = (schedule, listener) -> {
            IntStream.range(0, 200_000).forEach(step -> listener.stepped(null, null));
            return true;
        };
        List<Neighbor> replayed = passing(new Neighborhood(failing, Map.of(), inflated));
        assertEquals(4, replayed.size());
        Map<Schedule, Long> known = replayed.stream().collect(Collectors.toMap(Neighbor::schedule, any -> 200_000L));
        assertEquals(replayed, passing(new Neighborhood(failing, known, inflated)));
    }

    @Test
    void aVeryLongExecutionIsNotTriedWithDelays() {
        Neighborhood neighborhood =
                new Neighborhood(timed("at 1s crash n1", "at 2s recovery-phase 1s"), Map.of(), (other, any) -> true);
        StepRecord step = new StepRecord(Fake.command(1), 0, false, null, null, List.of());
        ExecutionRecord execution = new ExecutionRecord(List.of(), Collections.nCopies(70_000, step), List.of());

        assertEquals(Change.LATER, passing(neighborhood).get(0).change());
        assertEquals(List.of(Change.REMOVED),
                neighborhood.passing(execution, execution.steps().size(), List.of(), List.of())
                        .map(Neighbor::change).toList());
    }

    @Test
    void replaysNothingAfterTheFirstPass() {
        List<Schedule> replayed = new ArrayList<>();
        new Neighborhood(Fake.commands(1, 2, 3), Map.of(), (schedule, any) -> replayed.add(schedule))
                .passing(NO_STEPS, 0, List.of(), List.of()).findFirst();
        assertEquals(List.of(Fake.commands(1, 2)), replayed);
    }

    @Test
    void aTestFallsBackToItsDefaultSchedule() {
        Schedule failing = timed("at 0s preempt n1 at A.java:1", "at 0s preempt n1 at A.java:2", "at 9s end");
        Neighborhood neighborhood = new Neighborhood(failing, Map.of(), (other, any) -> other.events().size() == 1);
        assertEquals(List.of(7L, 0L), passing(neighborhood, null, new StepId("n1", "start", 1)).stream()
                .map(neighbor -> neighbor.schedule().header().seed()).toList());
    }

    @Test
    void aTestThatFailsInItsDefaultSchedulesFallsBackToASimplifiedKnownPass() {
        Schedule known = timed("at 0s preempt n1 at A.java:1", "at 0s preempt n1 at A.java:2", "at 9s end");
        Neighborhood neighborhood = new Neighborhood(timed("at 9s end"), Map.of(known, 1L),
                (other, any) -> other.events().equals(known.events().subList(1, 3)));
        assertEquals(List.of(timed("at 0s preempt n1 at A.java:2", "at 9s end")),
                passing(neighborhood, null, new StepId("n1", "start", 1)).stream().map(Neighbor::schedule).toList());
    }

    @Test
    void aLongScheduleWithAnExpensiveStartGetsFourReplays() {
        Schedule failing = timed(IntStream.range(1, 20).boxed()
                .flatMap(second -> Stream.of("crash n1", "command c1 -> n1 add 1", "preempt n1 at A.java:1")
                        .map(event -> "at " + second + "s " + event))
                .toArray(String[]::new));
        List<Schedule> replayed = new ArrayList<>();
        Neighborhood neighborhood = new Neighborhood(failing, Map.of(), (other, any) -> {
            replayed.add(other);
            return false;
        });

        assertEquals(List.of(), neighborhood.passing(NO_STEPS, 45_000, List.of(), List.of()).toList());
        assertEquals(4, replayed.size());
    }
}
