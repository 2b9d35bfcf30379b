package dev.heddle.harness.search;

import static dev.heddle.harness.search.SearchSetup.NO_TICK;
import static dev.heddle.harness.search.SearchSetup.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A search in which some executions end at a known defect. */
class KnownDefectSearchTest {
    private static final int EXECUTIONS = 100;
    /** The toy with a defect that shows whenever a node restarts. */
    private static final ToyTarget DEFECTIVE =
            ToyTarget.of(3, Bug.NONE).withReaction(Duration.ofMillis(500)).withOnStart((world, node) -> {
                if (node.incarnation() > 1) {
                    fail(world, node, ToyTarget.DEFECT.id());
                }
            });

    @Test
    void theDefectIsOneWarningAndItsExecutionsAreReplaced() {
        SearchResult result = search(DEFECTIVE, 1);
        SearchStatistics statistics = result.tally().statistics();

        assertEquals(List.of("known defect toy-defect"),
                result.failures().stream().map(FailingExecution::signature).toList());
        assertEquals(FailingExecution.Standing.WARNING, result.failures().get(0).standing());
        assertEquals(EXECUTIONS, result.tally().executions());
        assertEquals(0, statistics.count(ExecutionEnd.FAILURE));
        assertEquals(Map.of(), statistics.signatures());
        assertTrue(statistics.discarded() > 0 && statistics.discarded() <= EXECUTIONS / 10,
                statistics.discarded() + " were discarded");
    }

    @Test
    void anAcceptedDefectIsOnlyCounted() {
        SearchResult result = prepare(DEFECTIVE, 1).accepting(ToyTarget.DEFECT.signature()::equals).run(NO_TICK);
        SearchStatistics statistics = result.tally().statistics();

        assertEquals(List.of(), result.failures());
        assertEquals(Map.of(ToyTarget.DEFECT.signature(), statistics.discarded()), statistics.signatures());
    }

    @Test
    void theNumberOfWorkersChangesNothing() {
        SearchResult one = search(DEFECTIVE, 1);
        SearchResult three = search(DEFECTIVE, 3);

        assertEquals(bytes(one), bytes(three));
        assertEquals(one.tally().deliveries(), three.tally().deliveries());
        assertEquals(one.tally().statistics().discardedByDefect(), three.tally().statistics().discardedByDefect());
    }

    @Test
    void theSameViolationWithoutTheDefectIsAFailure() {
        ToyTarget target = DEFECTIVE.withOnStart((world, node) -> {
            if (world.seed() == NodeRandom.seedOfExecution(1, 0)) {
                fail(world, node, ToyTarget.DEFECT.id());
            } else if (world.seed() == NodeRandom.seedOfExecution(1, 2)) {
                fail(world, node, "the application's bug");
            }
        });

        assertEquals(List.of(FailingExecution.Standing.FATAL, FailingExecution.Standing.WARNING),
                search(target, 1).failures().stream().map(FailingExecution::standing).toList());
    }

    /** Otherwise the minimizer could turn the user's failure into the defect. */
    @Test
    void aViolationDiffersFromOneWithAKnownCauseButMatchesItsHeader() {
        Violation own = Violation.of("one-leader", List.of(), "two leaders");
        Violation known = own.causedBy(ToyTarget.DEFECT);

        assertFalse(known.sameSignature(own));
        assertTrue(known.sameSignature(own.signature()));
    }

    private static void fail(World world, Node node, String message) {
        world.port().failed(new Failure(node.index(), node.name(), new IllegalStateException(message)));
    }

    private static SearchResult search(ToyTarget target, int jobs) {
        return prepare(target, jobs).run(NO_TICK);
    }

    private static Search prepare(ToyTarget target, int jobs) {
        SearchOptions usual = SearchSetup.of(Bug.NONE, EXECUTIONS).with(target).options();
        RunOptions run = RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED)
                .withLimits(Limits.ofTime(Duration.ofSeconds(2)));
        return new Search(() -> target, new SearchOptions(usual.header(), usual.invariants(), run, usual.settings(),
                EXECUTIONS, usual.time(), jobs, false));
    }
}
