package dev.heddle.minimizer;

import static dev.heddle.minimizer.FakeMinimizers.NO_TIME_LIMIT;
import static dev.heddle.minimizer.FakeMinimizers.THREE_AND_SEVENTY;
import static dev.heddle.minimizer.FakeMinimizers.WANTED;
import static dev.heddle.minimizer.FakeMinimizers.first;
import static dev.heddle.minimizer.FakeMinimizers.minimizer;
import static dev.heddle.minimizer.FakeMinimizers.when;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.minimizer.Minimized.Ending;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the minimizer's limits of time and steps, and requests to stop. */
class MinimizerLimitsTest {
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

    private static Minimized costly(Function<List<Event>, Violation> predicate, long length) {
        return new Minimizer(() -> new Costly(new Fake(predicate), length),
                new MinimizerOptions(1, Set.of(), true, NO_TIME_LIMIT), MinimizerListener.NONE).run(first(100));
    }

    @Test
    void veryLongExecutionsGetFewReplays() {
        Function<List<Event>, Violation> many = when(n -> n.stream().filter(i -> i % 10 == 0).count() == 10);
        for (Minimized result : List.of(costly(many, 100_000), costly(many, 5_000_000))) {
            assertEquals(Ending.STEPS, result.ending());
            assertTrue(result.replays() <= 42, result.replays() + " replays");
            assertFalse(result.oneMinimal());
        }
        assertEquals(Ending.DONE, costly(many, 20_000).ending());
    }

    @Test
    void stopsSoonIfNothingCanBeGained() {
        List<Event> events =
                IntStream.range(0, 12).<Event>mapToObj(i -> new At(i * 10_000_000_000L, Fake.command(i))).toList();

        Minimized result = minimizer(left -> left.size() == 12 ? WANTED : null)
                .run(new Schedule(Header.of("fake", 1, 7).withTiming(Timing.SIMULATED), events));

        assertTrue(result.oneMinimal());
        assertTrue(result.replays() < 200, result.replays() + " replays");
    }

    @Test
    void anExpensiveExecutionIsOnlyReducedUnlessTheEffortIsHigh() {
        Schedule schedule = new Schedule(Header.of("fake", 3, 7).withTiming(Timing.SIMULATED),
                Stream.of("at 1.234s command c2 -> n2 x", "at 2.345s pause n3 1.7s", "at 3.456s recovery-phase 9s")
                        .map(Faults.VOCABULARY::parse).toList());
        Function<Integer, Minimized> withEffort = effort -> new Minimizer(
                () -> new Costly(new Fake(left -> left.size() == 3 ? WANTED : null), 70_000),
                new MinimizerOptions(effort, Set.of(), true, NO_TIME_LIMIT), MinimizerListener.NONE)
                .run(Execution.of(List.of("n1", "n2", "n3"), schedule, WANTED, 70_000));

        Minimized result = withEffort.apply(1);

        assertEquals(3, result.replays());
        assertTrue(result.oneMinimal());
        assertEquals(2, withEffort.apply(Tuning.THOROUGH_EFFORT).execution().nodes().size());
    }

    @Test
    void fewReplaysRemoveMostEvents() {
        List<Event> left = costly(THREE_AND_SEVENTY, 100_000).execution().events();
        assertTrue(left.size() <= 6, left.toString());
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
        });

        Minimized result = minimizer[0].run(first(500));

        assertEquals(Ending.STOPPED, result.ending());
        assertFalse(result.oneMinimal());
        assertTrue(result.execution().events().size() < 500);
        assertTrue(THREE_AND_SEVENTY.apply(result.execution().events()) != null);
    }

    @Test
    void returnsTheInputWithoutATimeBudget() {
        Minimized result = new Minimizer(
                () -> new Fake(THREE_AND_SEVENTY), new MinimizerOptions(1, Set.of(), false, 1),
                MinimizerListener.NONE)
                .run(first(100));

        assertEquals(Ending.TIME, result.ending());
        assertEquals(100, result.execution().events().size());
        assertFalse(result.oneMinimal());
    }

    @Test
    @Tag("long")
    void resultIsOneMinimalIfTheTimeLimitEndsTheMutations() {
        // Only a schedule that is too long to be readable spends most of its time on mutations.
        List<Integer> needed = IntStream.range(0, Tuning.READABLE_SIZE + 10).mapToObj(i -> 5 * i).toList();
        AtomicLong clock = new AtomicLong();
        Function<List<Event>, Violation> slow = events -> {
            clock.incrementAndGet();
            return Fake.numbers(events).containsAll(needed) ? WANTED : null;
        };
        Function<Long, Minimized> within = time -> new Minimizer(
                () -> new Fake(slow), new MinimizerOptions(1, Set.of(), false, time),
                MinimizerListener.NONE, clock::get)
                .run(first(147));
        assertEquals(Ending.DONE, within.apply(NO_TIME_LIMIT).ending());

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
                    () -> new Fake(slow), new MinimizerOptions(1, Set.of(), false, limitNanos),
                    MinimizerListener.NONE, clock::get)
                    .run(first(500));

            assertEquals(Ending.TIME, result.ending());
            assertTrue(result.nanos() <= limitNanos + replayNanos, result.nanos() + " of " + limitNanos);
            assertTrue(result.nanos() >= limitNanos, result.nanos() + " of " + limitNanos);
        }
    }

    /** An experiment whose random executions pass after many steps. */
    private static final class SlowRestarts implements Experiment {
        private final Fake fake = new Fake(left -> left.size() >= Tuning.READABLE_SIZE ? WANTED : null);
        private long steps;
        private int restarts;

        @Override
        public Execution run(Candidate candidate) {
            steps = candidate.schedule().events().size();
            return fake.run(candidate);
        }

        @Override
        public Execution runRandom(Header header, long number) {
            steps = 100 * Tuning.READABLE_SIZE;
            restarts++;
            return null;
        }

        @Override
        public long steps() {
            return steps;
        }

        @Override
        public void close() {}
    }

    @Test
    void longRandomExecutionsLeaveMostStepsToMutations() {
        SlowRestarts experiment = new SlowRestarts();

        new Minimizer(() -> experiment, new MinimizerOptions(1, Set.of(), true, NO_TIME_LIMIT), MinimizerListener.NONE)
                .run(first(Tuning.READABLE_SIZE));

        assertTrue(experiment.restarts > 0 && experiment.restarts < 10, experiment.restarts + " restarts");
    }

    /** Returns the number of replays for a schedule that cannot shrink. */
    private static long replaysInVain(int length, int effort) {
        Minimized result = new Minimizer(() -> new Fake(left -> left.size() >= length ? WANTED : null),
                new MinimizerOptions(effort, Set.of(), false, NO_TIME_LIMIT), MinimizerListener.NONE)
                .run(first(length));
        return result.replays();
    }

    @Test
    void aReadableScheduleGetsFewMutationsUnlessTheEffortIsHigh() {
        long readable = replaysInVain(Tuning.READABLE_SIZE, 1);

        assertTrue(3 * readable < replaysInVain(Tuning.READABLE_SIZE + 10, 1), readable + " replays");
        long thorough = replaysInVain(Tuning.READABLE_SIZE, Tuning.THOROUGH_EFFORT);
        assertTrue(3 * readable < thorough, readable + " and " + thorough + " replays");
        assertTrue(thorough <= Tuning.THOROUGH_EFFORT * readable, readable + " and " + thorough + " replays");
    }
}
