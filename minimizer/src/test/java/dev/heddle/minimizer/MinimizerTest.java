package dev.heddle.minimizer;

import static dev.heddle.minimizer.FakeMinimizers.NO_TIME_LIMIT;
import static dev.heddle.minimizer.FakeMinimizers.OTHER;
import static dev.heddle.minimizer.FakeMinimizers.THREE_AND_SEVENTY;
import static dev.heddle.minimizer.FakeMinimizers.WANTED;
import static dev.heddle.minimizer.FakeMinimizers.first;
import static dev.heddle.minimizer.FakeMinimizers.minimizer;
import static dev.heddle.minimizer.FakeMinimizers.when;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Minimized.Ending;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MinimizerTest {
    @Test
    void keepsOnlyEventsNeededByAMonotonePredicate() {
        Minimized result = minimizer(THREE_AND_SEVENTY).run(first(200));

        assertEquals(List.of(3, 70), Fake.numbers(result.execution().events()));
        assertTrue(result.oneMinimal());
        assertEquals(Ending.DONE, result.ending());
        assertEquals(200, result.start().events().size());
    }

    @Test
    void theResultDependsOnlyOnTheInput() {
        Function<List<Event>, Violation> rough =
                when(n -> n.stream().mapToInt(i -> i).sum() % 7 == 3 && n.size() % 3 != 1 && n.contains(12));
        // 0 + … + 45 = 1035, which is 6 modulo 7. Omitting 3 makes the sum 3 modulo 7.
        Schedule start = Fake.commands(IntStream.range(0, 46).filter(i -> i != 3).toArray());

        Minimized one = minimizer(rough).run(start);
        Minimized again = minimizer(rough).run(start);

        assertEquals(one.execution(), again.execution());
        assertEquals(one.replays(), again.replays());
    }

    @Test
    void aResultOfANonMonotonePredicateIsOneMinimal() {
        Function<List<Event>, Violation> odd = when(n -> n.size() % 2 == 1 && n.contains(5) || n.size() == 40);

        Minimized result = minimizer(odd).run(first(40));

        List<Event> events = result.execution().events();
        assertTrue(result.oneMinimal());
        assertTrue(events.size() < 40, events.toString());
        for (int i = 0; i < events.size(); i++) {
            int removed = i;
            List<Event> left = IntStream.range(0, events.size())
                    .filter(k -> k != removed)
                    .mapToObj(events::get)
                    .toList();
            assertEquals(null, odd.apply(left), "without event " + i);
        }
    }

    @Test
    void candidateWithAnotherViolationIsRecordedButNotAccepted() {
        Function<List<Event>, Violation> both = events -> {
            List<Integer> n = Fake.numbers(events);
            if (!n.contains(3)) {
                return n.contains(8) ? OTHER : null;
            }
            return n.contains(8) ? WANTED : null;
        };

        Minimized result = minimizer(both).run(first(20));

        assertEquals(List.of(3, 8), Fake.numbers(result.execution().events()));
        assertEquals(WANTED, result.execution().violation());
        assertEquals(1, result.others().size());
        assertEquals(OTHER, result.others().get(0).violation());
    }

    /** A violation that needs either two numbers, or a single number that occurs only in another execution. */
    private static final Function<List<Event>, Violation> PAIR_OR_OTHER = when(n -> n.contains(3) && n.contains(70)
            || n.contains(500));

    private static Minimized afresh(BiFunction<Header, Long, List<Event>> own, boolean asked) {
        return new Minimizer(
                () -> new Fake(PAIR_OR_OTHER, own), new MinimizerOptions(30, Set.of(), asked, NO_TIME_LIMIT),
                MinimizerListener.NONE)
                .run(first(100));
    }

    private static List<Event> nowAndThen(Header header, long number) {
        return number % 50 == 20 ? Fake.commands(900, 500, 901, 902).events() : List.of();
    }

    @Test
    void anotherExecutionWithTheSameViolationCountsIfAllowed() {
        Minimized asked = afresh(MinimizerTest::nowAndThen, true);

        assertEquals(List.of(500), Fake.numbers(asked.execution().events()));
        assertTrue(asked.oneMinimal());
        assertEquals(100, asked.start().events().size());
        assertEquals(asked.execution(), afresh(MinimizerTest::nowAndThen, true).execution());

        assertEquals(
                List.of(3, 70), Fake.numbers(afresh((header, number) -> List.of(), true).execution().events()));
        assertEquals(
                List.of(3, 70), Fake.numbers(afresh(MinimizerTest::nowAndThen, false).execution().events()));
    }

    /** Returns the result for a failure that needs all its events, if other executions need only the number 500. */
    private static List<Integer> afterStalling(int events, int nodes, BiPredicate<Header, Long> fails) {
        Fake fake = new Fake(when(n -> n.size() >= events || n.contains(500)),
                (header, number) -> fails.test(header, number) ? Fake.commands(500).events() : List.of());
        Schedule find = new Schedule(first(events).header().withNodes(nodes), first(events).events());
        MinimizerOptions options = new MinimizerOptions(1, Set.of(), true, NO_TIME_LIMIT);
        return Fake.numbers(new Minimizer(() -> fake, options, MinimizerListener.NONE)
                .run(find).execution().events());
    }

    @Test
    void otherExecutionsAreSoughtInSmallerClustersThatTolerateAFailure() {
        assertEquals(List.of(500), afterStalling(5, 4, (header, number) -> header.nodes() == 3));
        assertEquals(5, afterStalling(5, 3, (header, number) -> header.nodes() == 2).size());
    }

    @Test
    void otherExecutionsAreSoughtLongerIfTheResultIsLong() {
        assertEquals(List.of(500), afterStalling(60, 1, (header, number) -> number == 1000));
        assertEquals(5, afterStalling(5, 1, (header, number) -> number == 1000).size());
    }

    @Test
    void otherViolationsOfRandomExecutionsAreKept() {
        Minimized result = new Minimizer(
                () -> new Fake(
                        e -> Fake.numbers(e).contains(600) ? OTHER : PAIR_OR_OTHER.apply(e),
                        (header, number) -> Fake.commands(600).events()),
                new MinimizerOptions(1, Set.of(), true, NO_TIME_LIMIT),
                MinimizerListener.NONE)
                .run(first(100));

        assertEquals(List.of(3, 70), Fake.numbers(result.execution().events()));
        assertEquals(List.of(OTHER), result.others().stream().map(Execution::violation).toList());
    }

    /** An experiment whose executions have a long aftermath unless they contain event 7. */
    private record Busy(Fake fake) implements Experiment {
        @Override
        public Execution run(Candidate candidate) {
            Execution plain = fake.run(candidate);
            if (plain == null || Fake.numbers(plain.events()).contains(7)) {
                return plain;
            }
            return new Execution(
                    plain.nodes(), plain.schedule(), plain.violation(), plain.steps(), first(10).events(), 10);
        }

        @Override
        public void close() {
            fake.close();
        }
    }

    @Test
    void eventKeptToShortenTheAftermathPreventsOneMinimality() {
        Minimized result = new Minimizer(
                () -> new Busy(new Fake(when(n -> n.contains(3)))), MinimizerOptions.DEFAULT, MinimizerListener.NONE)
                .run(first(10));

        assertEquals(List.of(3, 7), Fake.numbers(result.execution().events()));
        assertEquals(Ending.DONE, result.ending());
        assertFalse(result.oneMinimal(), "the event 7 is not needed for the violation");
    }

    @Test
    void reductionsAreRepeatedAfterOneSucceeded() {
        // The second command can be removed only after the first.
        assertEquals(List.of(), minimizer(when(n -> !n.equals(List.of(0)))).run(first(2)).execution().events());
    }

    @Test
    void aMutationEscapesALocalMinimum() {
        Minimized result = minimizer(when(n -> n.size() == 9 || !n.equals(n.stream().sorted().toList()))).run(first(9));

        assertEquals(2, result.execution().events().size());
    }

    @Test
    void listenerReceivesTheBestResultSoFar() {
        Execution[] last = new Execution[1];
        Minimized result = new Minimizer(
                () -> new Fake(THREE_AND_SEVENTY), MinimizerOptions.DEFAULT,
                (best, replays) -> last[0] = best)
                .run(first(100));

        assertEquals(result.execution(), last[0]);
    }
}
