package dev.heddle.harness.world.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.search.strategy.ChoicePointsByTest;
import dev.heddle.harness.search.strategy.Profile;
import dev.heddle.harness.search.strategy.ThreadSearch;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTask;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default schedule, and the deviations from it. */
class DeviationsTest {
    /** Submits tasks with these names, and returns the order in which they run. */
    private static List<String> order(Consumer<World> prepare, String... names) {
        return searchedOrder(world -> {
            prepare.accept(world);
            return () -> {};
        }, names);
    }

    private static List<String> searchedOrder(Function<World, Runnable> start, String... names) {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.deviations().enable();
        bench.boot();
        Runnable beforeStep = start.apply(bench.world);
        List<String> ran = new ArrayList<>();
        for (String name : names) {
            bench.world.port().submit(new ToyTask(bench.at("n1"), name, () -> ran.add(name)));
        }
        bench.world.endStep();
        while (bench.world.time().next() != null) {
            beforeStep.run();
            bench.world.apply(bench.world.time().next());
        }
        return ran;
    }

    @Test
    void stepsRunAsTheyBecomeReadyButAThreadGoesOnLater() {
        assertEquals(List.of("a", "b", "resume"), order(world -> {}, "resume", "a", "b"));
    }

    @ParameterizedTest
    @CsvSource({"1000, 1010", "100000, 101000", "60000000, 60001000"})
    void aTimerIsALittleLate(long delayMicros, long firedMicros) {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.deviations().enable();
        bench.boot();
        long startNanos = bench.world.nowNanos();
        List<Long> fired = new ArrayList<>();
        bench.world.port().arm(new ToyTimer(bench.at("n1"), startNanos + delayMicros * 1_000, "alarm",
                () -> fired.add((bench.world.nowNanos() - startNanos) / 1_000)));
        bench.world.endStep();
        bench.world.apply(bench.world.time().next());
        assertEquals(List.of(firedMicros), fired);
    }

    @Test
    void resumptionsAreNumberedByLocation() {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.deviations().enable();
        bench.boot();
        Resumption second = new Resumption(bench.at("n1"), "B.java:2", 0);
        bench.world.deviations().turnNanos(new Resumption(bench.at("n1"), "A.java:1", 0), 0);
        bench.world.deviations().turnNanos(second, 0);
        assertEquals("postpone n1 resume at B.java:2 #1 by 5us", new Postpone(second.id(), 5).line());
    }

    @Test
    void aPostponementMovesOnlyTheStepThatItNames() {
        Postpone second = (Postpone) Faults.VOCABULARY.parse("postpone n1 a #2 by 5us");
        assertEquals(List.of("a 1", "a 3", "b", "a 2"), order(world -> world.apply(second), "a 1", "a 2", "a 3", "b"));
    }

    @Test
    void theDeviationsOfASearchRepeatItsOrder() {
        String[] names = {"a", "b", "c", "a again", "resume", "d"};
        Set<List<String>> orders = new HashSet<>();
        for (long seed = 0; seed < 30; seed++) {
            long own = seed;
            List<World> searched = new ArrayList<>();
            List<String> found = searchedOrder(world -> {
                searched.add(world);
                return ThreadSearch.start(world, Profile.draw(own, new Rng(own)), own,
                        new ChoicePointsByTest(List.of(), () -> 0));
            }, names);
            List<Event> chosen = searched.get(0).deviations().chosen();
            assertEquals(found, order(world -> chosen.forEach(
                    event -> world.apply((Action) Faults.VOCABULARY.parse(event.line()))), names));
            orders.add(found);
        }
        assertTrue(orders.size() > 5, orders.toString());
    }

    @Test
    void aBusyActorCannotStarveAnotherBeyondTheDelayBudget() {
        long longestNanos = 0;
        for (long seed = 0; seed < 12; seed++) {
            Bench bench = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
            bench.world.deviations().enable();
            bench.boot();
            Runnable beforeStep = ThreadSearch.start(
                    bench.world, Profile.draw(seed, new Rng(seed)), seed, new ChoicePointsByTest(List.of(), () -> 0));
            int[] steps = {0};
            repeat(bench, "n1", () -> {});
            repeat(bench, "n2", () -> steps[0]++);
            bench.world.endStep();
            while (steps[0] < 30) {
                beforeStep.run();
                bench.world.apply(bench.world.time().next());
            }
            longestNanos = Math.max(longestNanos, bench.world.nowNanos() - World.EPOCH_NANOS);
        }
        assertEquals(60e6, longestNanos, 15e6);
    }

    private static void repeat(Bench bench, String node, Runnable step) {
        bench.world.port().submit(new ToyTask(bench.at(node), "step", () -> {
            step.run();
            repeat(bench, node, step);
        }));
    }

    @Test
    void aPostponementNeedsItsLength() {
        assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse("postpone n1 a #2 by 5ms"));
    }
}
