package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.random.Rng;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExplorationTest {
    private static final int REPLAYS = 3_200;

    /** A pass that proposes these candidates for an execution. */
    private record Proposing(Function<List<Integer>, List<int[]>> candidates) implements Pass {
        @Override
        public String name() {
            return "proposing";
        }

        @Override
        public Proposals propose(Execution current, Rng order) {
            Iterator<int[]> left = candidates.apply(Fake.numbers(current.events())).iterator();
            return new Proposals() {
                @Override
                public Candidate next() {
                    return left.hasNext() ? new Candidate(Fake.commands(left.next()), Matching.EQUAL) : null;
                }

                @Override
                public void accepted(Execution now) {
                    // The candidates do not depend on it.
                }
            };
        }
    }

    private static final Pass NOTHING = new Proposing(current -> List.of());

    private final Fake fake = new Fake(events -> Fake.violation("broken"));

    private static Execution execution(int... numbers) {
        return Fake.execution(Fake.commands(numbers), Fake.violation("broken"));
    }

    private static Mutation changing(Function<List<Integer>, int[]> change) {
        return (current, rng) -> new Candidate(
                Fake.commands(change.apply(Fake.numbers(current.events()))), Matching.EQUAL);
    }

    private Execution explore(Mutation mutation, Pass singles, Execution... starts) {
        Plan plan = new Plan(List.of(), List.of(), singles, mutation);
        try (WorkerPool workers = new WorkerPool(() -> fake, 1, () -> {})) {
            Budget budget = new Budget(WallClock::nanos, Long.MAX_VALUE, Long.MAX_VALUE);
            return new Exploration(workers, plan, budget, REPLAYS).run(List.of(starts));
        }
    }

    private static int[] unchanged(List<Integer> numbers) {
        return numbers.stream().mapToInt(i -> i).toArray();
    }

    @Test
    void mutationIsAcceptedIfItsDescentImproves() {
        Pass descent = new Proposing(current -> current.equals(List.of(4, 5, 6)) ? List.of(new int[] {4}) : List.of());
        Mutation mutation = changing(current -> current.size() == 3 ? new int[] {4, 5, 6} : unchanged(current));

        assertEquals(List.of(4), Fake.numbers(explore(mutation, descent, execution(1, 2, 3)).events()));
        assertEquals(List.of(1, 2, 3), Fake.numbers(explore(mutation, NOTHING, execution(1, 2, 3)).events()));
    }

    @Test
    @Tag("long")
    void continuesWhileItFindsShorterExecutions() {
        int[] changes = {0};
        Mutation slow = changing(current -> {
            boolean shorter = changes[0]++ % 200 == 0 && current.size() > 20;
            return shorter ? new int[current.size() - 1] : unchanged(current);
        });

        assertEquals(20, explore(slow, NOTHING, execution(new int[30])).events().size());
    }

    @Test
    void stopsAfterALimitOfReplaysWithoutGain() {
        int[] next = {100};
        Mutation endless = changing(current -> IntStream.range(0, 25).map(i -> next[0]++).toArray());

        explore(endless, NOTHING, execution(new int[25]));

        assertEquals(REPLAYS, fake.runs());
    }

    @Test
    void aWalkDoesNotDescendAgainFromAnExecutionThatItHasSeen() {
        AtomicInteger descents = new AtomicInteger();
        Pass counting = new Proposing(current -> {
            descents.incrementAndGet();
            return List.of();
        });
        Mutation backAndForth =
                changing(current -> current.equals(List.of(1, 2)) ? new int[] {3, 4} : new int[] {1, 2});

        explore(backAndForth, counting, execution(1, 2));

        assertEquals(Exploration.WALKS, descents.get());
    }

    @Test
    void onlyAFewWalksThatAreFarBehindMoveToTheShortestExecution() {
        Set<Integer> lengths = new HashSet<>();
        Mutation watching = changing(current -> {
            lengths.add(current.size());
            return unchanged(current);
        });
        List<Execution> starts = new ArrayList<>();
        for (int length = 1; length <= 8; length++) {
            starts.add(execution(new int[length * 10]));
        }

        Execution best = explore(watching, NOTHING, starts.toArray(new Execution[0]));

        assertEquals(10, best.events().size());
        // The two longest are abandoned before they begin, and two more after each round.
        assertEquals(Set.of(10, 20, 30, 40, 50, 60), lengths);
    }
}
