package dev.heddle.harness.search.interleaving;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The algorithms' guarantees, on straight-line threads. Each letter is a site that writes the variable x or y. */
class SchedulersTest {
    private static final int SEEDS = 3_000;

    /** Lower-case letters write x, and upper-case letters write y. */
    private static Site site(char letter) {
        return new Site("" + letter, Character.isLowerCase(letter) ? "x" : "y", true, Granularity.MEMORY);
    }

    /** Returns the letters of all threads in the order in which they run. */
    private static String run(Scheduler scheduler, String... threads) {
        List<Deque<ChoicePoint>> remaining = new ArrayList<>();
        for (String letters : threads) {
            String name = "t" + remaining.size();
            remaining.add(new ArrayDeque<>(
                    letters.chars().mapToObj(letter -> new ChoicePoint(name, site((char) letter), null)).toList()));
        }
        StringBuilder order = new StringBuilder();
        while (!remaining.isEmpty()) {
            List<ChoicePoint> enabled = remaining.stream().map(Deque::element).toList();
            order.append(remaining.get(enabled.indexOf(scheduler.choose(enabled))).remove().site().location());
            remaining.removeIf(Deque::isEmpty);
        }
        return order.toString();
    }

    /** Returns the probability of each interleaving. */
    private static Map<String, Double> sample(Function<Rng, Scheduler> schedulers, String... threads) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> run(schedulers.apply(new Rng(seed)), threads))
                .collect(Collectors.toMap(order -> order, order -> 1.0 / SEEDS, Double::sum));
    }

    @ParameterizedTest
    @EnumSource
    void eachAlgorithmIsDeterministicAndVariesTheOrderEvenWithoutNearMisses(Turn.Algorithm algorithm) {
        ChoicePoints points = new ChoicePoints();
        IntStream.range(0, 6).forEach(step -> points.addStep());
        Function<Rng, Scheduler> create = rng -> new Turn(algorithm, 1, 4, 1).scheduler(points, rng);
        Map<String, Double> orders = sample(create, "aa", "bb", "cc");
        assertEquals(orders, sample(create, "aa", "bb", "cc"));
        assertTrue(orders.size() > 6, orders::toString);
    }

    @Test
    void pctOfDepthOneRunsOneThreadAfterTheOther() {
        assertEquals(Set.of("aabbcc", "aaccbb", "bbaacc", "bbccaa", "ccaabb", "ccbbaa"),
                sample(rng -> new Pct(1, 6, rng), "aa", "bb", "cc").keySet());
    }

    @Test
    void pctMeetsItsBoundForABugOfDepthTwo() {
        assertEquals(1.0 / (2 * 10), sample(rng -> new Pct(2, 10, rng), "aaaaa", "bbbbb").get("aaaabbbbba"), 0.01);
    }

    @Test
    void posRedrawsOnlyThePrioritiesOfRacingPoints() {
        assertEquals(1.0 / 5, sample(Pos::new, "a", "BBBB").get("BBBBa"), 0.02);
        assertEquals(1.0 / 16, sample(Pos::new, "a", "bbbb").get("bbbba"), 0.02);
    }

    @Test
    void surwIsUniformOverInterleavings() {
        Map<String, Integer> accesses = new TreeMap<>(Map.of("t0", 1, "t1", 9));
        Map<String, Double> orders = sample(rng -> new Surw("x", accesses, rng), "a", "bbbbbbbbb");
        assertEquals(10, orders.size());
        orders.values().forEach(probability -> assertEquals(0.1, probability, 0.025));
    }

    @Test
    void tsvdHoldsEveryThreadThatReachesATrap() {
        assertEquals("aaacbbb", run(new Tsvd(Set.of(site('b')), false, Scheduler.DEFAULT), "ab", "ab", "ab", "c"));
    }

    @Test
    void aPassTrapsEachNearMissOnceAndReversesEachRaceAtItsLastAccess() {
        ChoicePoints points = new ChoicePoints();
        ChoicePointRecorder recorder = new ChoicePointRecorder();
        points.addSharedVariable("x", true);
        run(enabled -> {
            points.addOperation(enabled.get(0));
            recorder.record(enabled.get(0), false, points);
            return enabled.get(0);
        }, "aaaa", "bb");
        assertEquals(List.of("bbaaaa", "aaabba", "aaaabb"), IntStream.range(0, 3)
                .mapToObj(number -> new Turn(Turn.Algorithm.TSVD, number, 1, 2).setup(points, new Rng(1)))
                .map(setup -> run(setup.scheduler(), "aaaa", "bb")).toList());
    }

    @Test
    void tsvdCanLetOneRacingAccessIntoEachIterationOfALoop() {
        assertEquals("aCcbacbc", run(new Tsvd(Set.of(site('b')), true, Scheduler.DEFAULT), "abab", "Cccc"));
    }
}
