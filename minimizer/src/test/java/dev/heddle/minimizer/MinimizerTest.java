package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Minimized.Ending;
import dev.heddle.minimizer.pass.Passes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MinimizerTest {
    private static final Violation WANTED = Fake.violation("wanted");
    private static final Violation OTHER = Fake.violation("other");
    private static final long LONG = Long.MAX_VALUE;

    private static final Function<List<Event>, Violation> THREE_AND_SEVENTY =
            when(numbers -> numbers.contains(3) && numbers.contains(70));

    private static Function<List<Event>, Violation> when(Function<List<Integer>, Boolean> bad) {
        return events -> bad.apply(Fake.numbers(events)) ? WANTED : null;
    }

    private static Minimizer minimizer(Function<List<Event>, Violation> predicate, int jobs) {
        return new Minimizer(
                () -> new Fake(predicate), Passes.all(Set.of()), new MinimizerOptions(jobs, 800, LONG),
                MinimizerListener.NONE);
    }

    private static Schedule first(int count) {
        return Fake.commands(IntStream.range(0, count).toArray());
    }

    @Test
    void keepsOnlyEventsNeededByAMonotonePredicate() {
        Minimized result = minimizer(THREE_AND_SEVENTY, 1).run(first(200));

        assertEquals(List.of(3, 70), Fake.numbers(result.execution().events()));
        assertTrue(result.oneMinimal());
        assertEquals(Ending.DONE, result.ending());
        assertEquals(200, result.start().events().size());
    }

    @Test
    void theNumberOfWorkersDoesNotChangeTheResult() {
        Function<List<Event>, Violation> rough =
                when(n -> n.stream().mapToInt(i -> i).sum() % 7 == 3 && n.size() % 3 != 1 && n.contains(12));
        // 0 + … + 45 = 1035, which is 6 modulo 7. Omitting 3 makes the sum 3 modulo 7.
        Schedule start = Fake.commands(IntStream.range(0, 46).filter(i -> i != 3).toArray());

        Minimized one = minimizer(rough, 1).run(start);
        Minimized three = minimizer(rough, 3).run(start);

        assertEquals(one.execution(), three.execution());
        assertEquals(one.replays(), three.replays());
    }

    @Test
    void aResultOfANonMonotonePredicateIsOneMinimal() {
        Function<List<Event>, Violation> odd = when(n -> n.size() % 2 == 1 && n.contains(5) || n.size() == 40);

        Minimized result = minimizer(odd, 2).run(first(40));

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

        Minimized result = minimizer(both, 1).run(first(20));

        assertEquals(List.of(3, 8), Fake.numbers(result.execution().events()));
        assertEquals(WANTED, result.execution().violation());
        assertEquals(1, result.others().size());
        assertEquals(OTHER, result.others().get(0).violation());
    }

    /** A violation that needs either two numbers, or a single number that occurs only in another execution. */
    private static final Function<List<Event>, Violation> PAIR_OR_OTHER = when(n -> n.contains(3) && n.contains(70)
            || n.contains(500));

    private static Minimized afresh(BiFunction<Header, Long, List<Event>> own, boolean asked, int jobs) {
        return new Minimizer(
                () -> new Fake(PAIR_OR_OTHER, own), Passes.all(Set.of()),
                new MinimizerOptions(jobs, 800, asked, false, LONG), MinimizerListener.NONE)
                .run(first(100));
    }

    private static List<Event> nowAndThen(Header header, long number) {
        return number % 50 == 20 ? Fake.commands(900, 500, 901, 902).events() : List.of();
    }

    @Test
    void anotherExecutionWithTheSameViolationCountsIfAllowed() {
        Minimized asked = afresh(MinimizerTest::nowAndThen, true, 1);

        assertEquals(List.of(500), Fake.numbers(asked.execution().events()));
        assertTrue(asked.oneMinimal());
        assertEquals(100, asked.start().events().size());
        assertEquals("other execution", asked.stages().get(0).pass());
        assertEquals(4, asked.stages().get(0).after().externals());
        assertEquals(asked.execution(), afresh(MinimizerTest::nowAndThen, true, 3).execution());

        assertEquals(
                List.of(3, 70), Fake.numbers(afresh((header, number) -> List.of(), true, 1).execution().events()));
        assertEquals(
                List.of(3, 70), Fake.numbers(afresh(MinimizerTest::nowAndThen, false, 1).execution().events()));
    }

    /** Returns the result for a find that needs all its events, if other executions need only the number 500. */
    private static List<Integer> afterStalling(int events, int nodes, BiPredicate<Header, Long> fails) {
        Fake fake = new Fake(when(n -> n.size() >= events || n.contains(500)),
                (header, number) -> fails.test(header, number) ? Fake.commands(500).events() : List.of());
        Schedule find = new Schedule(first(events).header().withNodes(nodes), first(events).events());
        MinimizerOptions options = new MinimizerOptions(1, 16, LONG).lookingAfresh();
        return Fake.numbers(new Minimizer(() -> fake, Passes.all(Set.of()), options, MinimizerListener.NONE)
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
                Passes.all(Set.of()), new MinimizerOptions(1, 800, LONG).lookingAfresh(),
                MinimizerListener.NONE)
                .run(first(100));

        assertEquals(List.of(3, 70), Fake.numbers(result.execution().events()));
        assertEquals(List.of(OTHER), result.others().stream().map(Execution::violation).toList());
    }

    @Test
    void aScheduleWithoutViolationIsRefused() {
        UnreliableException e =
                assertThrows(UnreliableException.class, () -> minimizer(events -> null, 1).run(first(3)));
        assertTrue(e.getMessage().contains("no violation"), e.getMessage());
    }

    @Test
    void flakyViolationIsRejected() {
        AtomicInteger runs = new AtomicInteger();
        UnreliableException e = assertThrows(
                UnreliableException.class,
                () -> minimizer(events -> runs.getAndIncrement() % 2 == 0 ? WANTED : null, 1).run(first(3)));
        assertTrue(e.getMessage().contains("only sometimes"), e.getMessage());
    }

    @Test
    void anExecutionThatDiffersEveryTimeIsRefused() {
        AtomicInteger runs = new AtomicInteger();
        UnreliableException e = assertThrows(
                UnreliableException.class,
                () -> minimizer(
                        events -> new Violation("wanted", List.of(), "run " + runs.getAndIncrement(), ""), 1)
                        .run(first(3)));
        assertTrue(e.getMessage().contains("differently"), e.getMessage());
    }

    @Test
    void irreproducibleResultIsRejected() {
        AtomicInteger runs = new AtomicInteger();
        Function<List<Event>, Violation> onceOnly =
                events -> events.size() == 10 || runs.getAndIncrement() == 0 ? WANTED : null;

        UnreliableException e =
                assertThrows(UnreliableException.class, () -> minimizer(onceOnly, 1).run(first(10)));
        assertTrue(e.getMessage().contains("once and not again"), e.getMessage());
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
                () -> new Busy(new Fake(when(n -> n.contains(3)))), Passes.all(Set.of()),
                new MinimizerOptions(1, 800, LONG), MinimizerListener.NONE)
                .run(first(10));

        assertEquals(List.of(3, 7), Fake.numbers(result.execution().events()));
        assertEquals(Ending.DONE, result.ending());
        assertFalse(result.oneMinimal(), "the event 7 is not needed for the violation");
    }

    /** An experiment whose executions have many steps that their schedules do not list. */
    private record Costly(Fake fake, long length) implements Experiment {
        @Override
        public Execution run(Candidate candidate) {
            Execution plain = fake.run(candidate);
            return plain == null ? null : new Execution(
                    plain.nodes(), plain.schedule(), plain.violation(), plain.steps(), List.of(), length);
        }

        @Override
        public void close() {}
    }

    private static Minimized costly(Function<List<Event>, Violation> predicate, long length, int jobs) {
        return new Minimizer(() -> new Costly(new Fake(predicate), length), Passes.all(Set.of()),
                new MinimizerOptions(jobs, MinimizerOptions.QUICK_REPLAYS, LONG).lookingAfresh(),
                MinimizerListener.NONE).run(first(100));
    }

    @Test
    void veryLongExecutionsGetFewReplays() {
        Function<List<Event>, Violation> many = when(n -> n.stream().filter(i -> i % 10 == 0).count() == 10);
        for (Minimized result : List.of(costly(many, 100_000, 1), costly(many, 5_000_000, 3))) {
            assertEquals(Ending.STEPS, result.ending());
            assertEquals(42, result.replays());
            assertFalse(result.oneMinimal());
        }
        assertEquals(Ending.DONE, costly(many, 20_000, 1).ending());
    }

    @Test
    void fewReplaysRemoveMostEvents() {
        List<Event> left = costly(THREE_AND_SEVENTY, 100_000, 1).execution().events();
        assertTrue(left.size() <= 6, left.toString());
    }

    private static UncontrolledException uncontrolled() {
        return new UncontrolledException(new UncontrolledBehavior("n1 ran out of memory", "keep less",
                new OutOfMemoryError()));
    }

    @Test
    void candidateWithUncontrolledBehaviorIsDiscarded() {
        Minimized result = minimizer(events -> {
            if (!Fake.numbers(events).contains(30)) {
                throw uncontrolled();
            }
            return THREE_AND_SEVENTY.apply(events);
        }, 1).run(first(100));

        assertEquals(List.of(3, 30, 70), Fake.numbers(result.execution().events()));
        assertTrue(result.oneMinimal(), "no replay comes to the violation without the event 30");
    }

    @Test
    void uncontrolledBehaviorWhileConfirmingTheScheduleIsReportedAsSuch() {
        UncontrolledException e = assertThrows(UncontrolledException.class, () -> minimizer(events -> {
            throw uncontrolled();
        }, 1).run(first(3)));
        assertEquals("n1 ran out of memory", e.behavior().what());
    }

    @Test
    void uncontrolledBehaviorWhileConfirmingTheResultIsReportedAsSuch() {
        AtomicInteger runs = new AtomicInteger();
        Function<List<Event>, Violation> counted = events -> {
            runs.incrementAndGet();
            return THREE_AND_SEVENTY.apply(events);
        };
        minimizer(counted, 1).run(first(100));
        int last = runs.getAndSet(0);

        assertThrows(UncontrolledException.class, () -> minimizer(events -> {
            Violation met = counted.apply(events);
            if (runs.get() == last) {
                throw uncontrolled();
            }
            return met;
        }, 1).run(first(100)));
    }

    @Test
    void returnsTheBestResultSoFarWhenStopped() {
        AtomicInteger runs = new AtomicInteger();
        Minimizer[] minimizer = new Minimizer[1];
        minimizer[0] = minimizer(events -> {
            if (runs.incrementAndGet() == 20) {
                minimizer[0].stop();
            }
            return THREE_AND_SEVENTY.apply(events);
        }, 1);

        Minimized result = minimizer[0].run(first(500));

        assertEquals(Ending.STOPPED, result.ending());
        assertFalse(result.oneMinimal());
        assertTrue(result.execution().events().size() < 500);
        assertTrue(THREE_AND_SEVENTY.apply(result.execution().events()) != null);
    }

    @Test
    void returnsTheInputWithoutATimeBudget() {
        Minimized result = new Minimizer(
                () -> new Fake(THREE_AND_SEVENTY), Passes.all(Set.of()), new MinimizerOptions(1, 800, 1),
                MinimizerListener.NONE)
                .run(first(100));

        assertEquals(Ending.TIME, result.ending());
        assertEquals(100, result.execution().events().size());
        assertFalse(result.oneMinimal());
    }

    @Test
    void timeLimitShortensExplorationButNotTheFinalPasses() {
        List<Integer> needed = IntStream.range(0, 20).mapToObj(i -> 7 * i).toList();
        AtomicLong clock = new AtomicLong();
        Function<List<Event>, Violation> slow = events -> {
            clock.incrementAndGet();
            return Fake.numbers(events).containsAll(needed) ? WANTED : null;
        };
        Function<Long, Minimized> within = time -> new Minimizer(
                () -> new Fake(slow), Passes.all(Set.of()), new MinimizerOptions(1, 20_000, time),
                MinimizerListener.NONE, clock::get)
                .run(first(140));
        assertEquals(Ending.DONE, within.apply(LONG).ending());

        Minimized cut = within.apply(clock.getAndSet(0) / 2);

        assertEquals(Ending.TIME, cut.ending());
        assertTrue(cut.oneMinimal());
        assertEquals(needed, Fake.numbers(cut.execution().events()));
    }

    @Test
    void noReplayStartsAfterTheTimeLimit() {
        long replayNanos = 10;
        for (long limitNanos = 2 * replayNanos; limitNanos < 20 * replayNanos; limitNanos += 7) {
            AtomicLong clock = new AtomicLong();
            Function<List<Event>, Violation> slow = events -> {
                clock.addAndGet(replayNanos);
                return THREE_AND_SEVENTY.apply(events);
            };

            Minimized result = new Minimizer(
                    () -> new Fake(slow), Passes.all(Set.of()), new MinimizerOptions(1, 800, limitNanos),
                    MinimizerListener.NONE, clock::get)
                    .run(first(500));

            assertEquals(Ending.TIME, result.ending());
            assertTrue(result.nanos() <= limitNanos + replayNanos, result.nanos() + " of " + limitNanos);
            assertTrue(result.nanos() >= limitNanos, result.nanos() + " of " + limitNanos);
        }
    }

    @Test
    void listenerReceivesTheBestResultSoFar() {
        Execution[] last = new Execution[1];
        Minimized result = new Minimizer(
                () -> new Fake(THREE_AND_SEVENTY), Passes.all(Set.of()), new MinimizerOptions(1, 800, LONG),
                (doing, best, replays) -> last[0] = best)
                .run(first(100));

        assertEquals(result.execution(), last[0]);
    }

    @Test
    void workerFailureReachesTheCaller() {
        IllegalStateException own = new IllegalStateException("broken experiment");
        assertSame(own, assertThrows(IllegalStateException.class, () -> minimizer(events -> {
            throw own;
        }, 2).run(first(3))));
    }

    @Test
    void failureToCreateAnExperimentReachesTheCaller() {
        Minimizer minimizer = new Minimizer(
                () -> {
                    throw new IllegalArgumentException("no such target");
                },
                Passes.all(Set.of()), new MinimizerOptions(1, 800, LONG), MinimizerListener.NONE);
        RuntimeException e = assertThrows(RuntimeException.class, () -> minimizer.run(first(3)));
        assertTrue(e.getMessage().contains("no such target"), e.getMessage());
    }

    @Test
    void theStagesLeadFromTheStartToTheResult() {
        Minimized result = minimizer(THREE_AND_SEVENTY, 1).run(first(200));

        List<Stage> stages = result.stages();
        assertEquals(200, stages.get(0).before().externals());
        assertEquals(2, stages.get(stages.size() - 1).after().externals());
        for (int i = 1; i < stages.size(); i++) {
            assertEquals(stages.get(i - 1).after().externals(), stages.get(i).before().externals(), "stage " + i);
        }
    }
}
