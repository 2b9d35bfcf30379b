package dev.heddle.harness.search;

import static dev.heddle.harness.search.SearchSetup.NO_TICK;
import static dev.heddle.harness.search.SearchSetup.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void anyNumberOfJobsFindsTheSameBytes(long seed) {
        SearchSetup setup = SearchSetup.of(Bug.VOTES_TWICE, 5000).seed(seed);
        SearchResult one = setup.run();
        assertEquals(1, one.failures().size());
        assertEquals(bytes(one), bytes(setup.jobs(2).run()));
        assertEquals(bytes(one), bytes(setup.jobs(4).run()));
    }

    @Test
    @Tag("long")
    void aSearchFindsTheSameBytesWithAnyNumberOfJobs() {
        ToyTarget rare = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            if (node.incarnation() == 4) {
                world.port().failed(new Failure(node.index(), node.name(), new IllegalStateException("fourth start")));
            } else if (node.incarnation() == 3 && node.index() == 0) {
                world.port().failed(new Failure(node.index(), node.name(), new ArithmeticException("third start")));
            }
        });
        SearchSetup setup = SearchSetup.of(Bug.NONE, 1500).with(rare).goingOn();
        SearchResult one = setup.run();
        assertEquals(2, one.failures().size());
        for (int jobs : new int[] {2, 3}) {
            SearchResult several = setup.jobs(jobs).run();
            assertEquals(bytes(one), bytes(several));
            assertEquals(
                    one.tally().deliveries(), several.tally().deliveries(),
                    "every execution is the same, found or not");
        }
    }

    @Test
    @Tag("long")
    void countsAreTheSameWithAnyNumberOfJobs() {
        SearchSetup setup = SearchSetup.of(Bug.VOTES_TWICE, 700).goingOn();
        Tally one = setup.run().tally();
        assertEquals(700, one.executions());
        for (int jobs : new int[] {2, 3}) {
            assertEquals(one.deliveries(), setup.jobs(jobs).run().tally().deliveries());
        }
    }

    /** Execution 0 is reported even though it is delayed until a later execution has found a violation. */
    @Test
    void theLowestExecutionWinsHoweverLateItIs() {
        CountDownLatch otherFound = new CountDownLatch(1);
        long lowestSeed = NodeRandom.seedOfExecution(1, 0);
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            if (world.seed() == lowestSeed) {
                await(otherFound);
            }
            world.port().failed(new Failure(node.index(), node.name(), new IllegalStateException()));
        });
        Search search = SearchSetup.of(Bug.NONE, 100).with(target).jobs(2).search();
        SearchResult result = search.run(() -> {
            if (!search.failures().isEmpty()) {
                otherFound.countDown();
            }
        });
        assertEquals(List.of(0L), result.failures().stream().map(FailingExecution::execution).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"VOTES_TWICE", "FORGETS"})
    void findsReplay(Bug bug) {
        FailingExecution failing = SearchSetup.of(bug, 5000).run().failures().get(0);
        ToyTarget target = ToyTarget.of(3, bug);
        try (Replayer replayer =
                new Replayer(target, target.invariants(), failing.schedule().header())) {
            assertTrue(failing.outcome().sameAs(replayer.strict(failing.schedule(), StepListener.NONE).outcome()));
        }
        assertEquals("one-leader", failing.schedule().header().violation());
    }

    @Test
    void withoutABugThereIsNothingToFind() {
        SearchResult result = SearchSetup.of(Bug.NONE, 300).jobs(2).run();
        assertEquals(List.of(), result.failures());
        assertEquals(300, result.tally().executions());
        assertTrue(result.tally().deliveries() > 300);
    }

    @Test
    void timeLimitEndsTheSearch() {
        AtomicLong now = new AtomicLong();
        SearchOptions options = SearchSetup.of(Bug.NONE, Long.MAX_VALUE).nanos(100).jobs(2).options();
        LocalQueue queue = new LocalQueue(new LocalQueue.Range(0, 1, Long.MAX_VALUE), 100, now::get);
        Search search = new Search(() -> ToyTarget.of(3, Bug.NONE), options, queue).timedBy(now::get);
        SearchResult result = search.run(() -> now.addAndGet(60));
        assertEquals(List.of(), result.failures());
        assertTrue(now.get() > 100);
    }

    @Test
    void stopEndsTheSearch() {
        Search search = SearchSetup.of(Bug.NONE, Long.MAX_VALUE).jobs(2).search();
        assertEquals(List.of(), search.run(search::stop).failures());
    }

    @Test
    void runsNothingIfStoppedBeforeStart() {
        Search search = SearchSetup.of(Bug.NONE, Long.MAX_VALUE).search();
        search.stop();
        SearchResult result = search.run(NO_TICK);
        assertEquals(0, result.tally().executions());
    }

    @Test
    void keepGoingFindsTheFirstViolationOfEachShape() {
        ToyTarget throwing = ToyTarget.of(3, Bug.VOTES_TWICE).withOnStart((world, node) -> {
            if (node.incarnation() == 2) {
                world.port().failed(new Failure(
                        node.index(), node.name(), new IllegalStateException("second start")));
            }
        });
        SearchSetup setup = SearchSetup.of(Bug.NONE, 200).with(throwing).goingOn();
        SearchResult one = setup.run();
        assertEquals(200, one.tally().executions());
        assertEquals(
                List.of("nothing-thrown IllegalStateException", "one-leader"),
                one.failures().stream().map(failing -> failing.kind().signature()).sorted().toList());
        assertEquals(bytes(one), bytes(setup.jobs(4).run()));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
