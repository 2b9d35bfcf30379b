package dev.heddle.harness.search;

import static dev.heddle.harness.search.SearchSetup.NO_TICK;
import static dev.heddle.harness.search.SearchSetup.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ResumedSearchTest {
    private static final int EXECUTIONS = 120;

    private static SearchResult resume(Search earlier, SearchSetup setup) {
        return setup.search().resumingAt(earlier.checkpoint(), earlier.batchFailures()).run(NO_TICK);
    }

    private static void assertSameAsUninterrupted(SearchResult resumed) {
        SearchResult whole = SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS).goingOn().run();
        assertFalse(whole.failures().isEmpty());
        assertEquals(bytes(whole), bytes(resumed));
        assertEquals(EXECUTIONS, resumed.tally().executions());
        assertEquals(whole.tally().deliveries(), resumed.tally().deliveries());
        assertEquals(whole.tally().statistics().signatures(), resumed.tally().statistics().signatures());
    }

    @Test
    void aSearchGoesOnWithAHigherLimit() {
        Search first = SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS / 2).goingOn().jobs(2).search();
        first.run(NO_TICK);
        assertEquals(EXECUTIONS / 2, first.checkpoint().tally().executions());

        assertSameAsUninterrupted(resume(first, SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS).goingOn()));
    }

    @Test
    void theExecutionsThatAStopCutsShortRunAgainAndCountOnce() {
        AtomicReference<Search> first = new AtomicReference<>();
        AtomicInteger starts = new AtomicInteger();
        ToyTarget stopping = ToyTarget.of(3, Bug.VOTES_TWICE).withOnStart((world, node) -> {
            if (starts.incrementAndGet() == EXECUTIONS) {
                first.get().stop();
            }
        });
        SearchSetup setup = SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS).goingOn();
        first.set(setup.with(stopping).jobs(2).search());
        assertTrue(first.get().run(NO_TICK).tally().executions() < EXECUTIONS);

        assertSameAsUninterrupted(resume(first.get(), setup));
    }

    @Test
    void aSearchThatHasEndedAtAFailureReportsItAgain() {
        SearchSetup setup = SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS);
        Search first = setup.search();
        SearchResult found = first.run(NO_TICK);

        assertEquals(bytes(found), bytes(resume(first, setup)));
    }

    @Test
    void aFailureThatNoCheckpointHoldsIsFoundAgainEvenIfTheTimeIsUp() {
        SearchSetup setup = SearchSetup.of(Bug.VOTES_TWICE, Long.MAX_VALUE).nanos(TimeUnit.HOURS.toNanos(1));
        Search first = setup.search();
        SearchResult found = first.run(NO_TICK);
        Checkpoint saved = first.checkpoint();
        Checkpoint late = new Checkpoint(saved.frontier(), saved.begun(),
                saved.tally().lasting(TimeUnit.HOURS.toNanos(2)), saved.first(), 0);

        assertEquals(bytes(found), bytes(setup.search().resumingAt(late, List.of()).run(NO_TICK)));
    }

    @Test
    void anotherReleaseGoesOnWithTheNextExecution() {
        Search first = SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS / 2).goingOn().search();
        first.run(NO_TICK);
        Checkpoint inherited = first.checkpoint().inherited(EXECUTIONS / 2);

        assertSameAsUninterrupted(SearchSetup.of(Bug.VOTES_TWICE, EXECUTIONS).goingOn().search()
                .resumingAt(inherited, BatchFailure.inherited(first.batchFailures())).run(NO_TICK));
    }

    @Test
    void noFailureOfAnotherReleaseDisplacesAnInheritedOne() {
        Search first = SearchSetup.of(Bug.VOTES_TWICE, Long.MAX_VALUE).search();
        FailingExecution found = first.run(NO_TICK).failures().getFirst();
        FailingExecution late = new FailingExecution(found.execution() + EXECUTIONS, found.outcome(), found.schedule());
        List<BatchFailure> earlier = List.of(new BatchFailure(new BatchId(late.execution(), 1), late));

        SearchResult resumed = SearchSetup.of(Bug.VOTES_TWICE, Long.MAX_VALUE).search()
                .resumingAt(Checkpoint.START.inherited(0), BatchFailure.inherited(earlier)).run(NO_TICK);

        assertEquals(List.of(late), resumed.failures());
    }

    @Test
    void theEarlierTimeCountsTowardsTheLimit() {
        long hour = TimeUnit.HOURS.toNanos(1);
        Checkpoint late = new Checkpoint(Frontier.START, Frontier.START, Tally.NONE.lasting(2 * hour), Tally.NONE, 0);

        SearchResult result = SearchSetup.of(Bug.NONE, Long.MAX_VALUE).nanos(hour).search()
                .resumingAt(late, List.of()).run(NO_TICK);

        assertTrue(result.tally().nanos() >= 2 * hour);
    }
}
