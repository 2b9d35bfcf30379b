package dev.heddle.harness.search;

import static dev.heddle.harness.search.SearchSetup.NO_TICK;
import static dev.heddle.harness.search.SearchSetup.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.FailingExecution.Standing;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A search that goes on after known defects and questions. */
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
    void aDefectThatBreaksAPropertyIsOneFailureAndTheSearchGoesOn() {
        SearchResult result = search(DEFECTIVE, 1);
        SearchStatistics statistics = result.tally().statistics();

        assertEquals(List.of("known defect toy-defect"),
                result.failures().stream().map(FailingExecution::signature).toList());
        assertEquals(List.of(Standing.DEFECT), standings(result));
        assertEquals(EXECUTIONS, result.tally().executions());
        assertEquals(Map.of("toy-defect", statistics.count(ExecutionEnd.FAILURE)), statistics.endsByDefect());
    }

    @Test
    void anExcusedViolationIsNamedAndItsExecutionGoesOn() {
        SearchResult result = search(DEFECTIVE.withOnStart((world, node) -> fail(world, node, ToyTarget.EXCUSED)), 1);

        assertEquals(List.of(Standing.WARNING), standings(result));
        assertEquals(Optional.of(ToyTarget.DEFECT), result.failures().get(0).outcome().defect());
        // A list to which it is added must not accept the failures that follow the same defect.
        assertEquals("known defect toy-defect, excused", result.failures().get(0).signature());
        assertEquals(EXECUTIONS, result.tally().executions());
        assertEquals(0, result.tally().statistics().count(ExecutionEnd.FAILURE));
    }

    @Test
    void anExcusedViolationHidesNoLaterOneOfItsExecution() {
        ToyTarget target = DEFECTIVE.withOnStart(
                (world, node) -> fail(world, node, node.index() == 0 ? ToyTarget.EXCUSED : "the application's bug"));
        FailingExecution first = search(target, 1).failures().get(0);

        assertEquals(Standing.FATAL, first.standing());
        assertEquals(0, first.execution());
    }

    @Test
    void eachQuestionIsAskedOnceAndHidesNoFailure() {
        ToyTarget target = DEFECTIVE.withOnStart((world, node) -> {
            world.port().question(question(node.index() == 0 ? "first" : "other"));
            if (world.seed() == NodeRandom.seedOfExecution(1, 5)) {
                fail(world, node, "the application's bug");
            }
        });
        SearchResult result = search(target, 1);

        assertEquals(List.of(Standing.FATAL, Standing.WARNING, Standing.WARNING), standings(result));
        assertEquals(5, result.failures().get(0).execution());
    }

    @Test
    void anAcceptedQuestionCoversNoOtherAndItsPropertyHasNotHeld() {
        ToyTarget target = DEFECTIVE
                .withOnStart((world, node) -> world.port().question(question(node.index() == 0 ? "first" : "other")));
        SearchResult result = prepare(target, 1).accepting(question("first").signature()::equals).run(NO_TICK);

        assertEquals(List.of(question("other").signature()),
                result.failures().stream().map(FailingExecution::signature).toList());
        assertEquals(List.of(question("").invariant()), result.tally().statistics().texts(Remark.Topic.VIOLATED));
    }

    @Test
    void aReplayEndsAtTheQuestionThatItHasRecordedAndGoesPastAnyOther() {
        ToyTarget target = DEFECTIVE.withOnStart((world, node) -> world.port().question(question("first")));
        Schedule found = search(target, 1).failures().get(0).schedule();
        try (Replayer replayer = new Replayer(target, target.invariants(), found.header())) {
            assertEquals(new Outcome.Violated(question("first")), replayer.strict(found, StepListener.NONE).outcome());

            Schedule unrecorded = new Schedule(found.header().withViolation(""), found.events());
            assertEquals(new Outcome.Passed(), replayer.strict(unrecorded, StepListener.NONE).outcome());
            assertEquals(List.of("may be intended"),
                    replayer.checker().questions().stream().map(asked -> asked.violation().detail()).toList());
        }
    }

    @Test
    void aQuestionInTheStepOfAnAcceptedFailureIsAskedAndReplays() {
        ToyTarget target = DEFECTIVE.withOnStart((world, node) -> {
            world.port().question(question("first"));
            fail(world, node, "the application's bug");
        });
        Schedule found = prepare(target, 1).accepting(signature -> signature.contains("IllegalStateException"))
                .run(NO_TICK).failures().get(0).schedule();
        try (Replayer replayer = new Replayer(target, target.invariants(), found.header())) {
            Outcome outcome = replayer.strict(found, StepListener.NONE).outcome();
            assertEquals(question("first"), ((Outcome.Violated) outcome).violation());
        }
    }

    @Test
    void anAcceptedDefectIsOnlyCounted() {
        SearchResult result = prepare(DEFECTIVE, 1).accepting(ToyTarget.DEFECT.signature()::equals).run(NO_TICK);
        SearchStatistics statistics = result.tally().statistics();

        assertEquals(List.of(), result.failures());
        assertEquals(Map.of(ToyTarget.DEFECT.signature(), statistics.count(ExecutionEnd.FAILURE)),
                statistics.signatures());
    }

    @Test
    void theNumberOfWorkersChangesNothing() {
        SearchResult one = search(DEFECTIVE, 1);
        SearchResult three = search(DEFECTIVE, 3);

        assertEquals(bytes(one), bytes(three));
        assertEquals(one.tally().deliveries(), three.tally().deliveries());
        assertEquals(one.tally().statistics().endsByDefect(), three.tally().statistics().endsByDefect());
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

        assertEquals(List.of(Standing.FATAL, Standing.DEFECT), standings(search(target, 1)));
    }

    /** Otherwise the minimizer could turn the user's failure into the defect. */
    @Test
    void aViolationDiffersFromOneWithAKnownCauseButMatchesItsHeader() {
        Violation own = Violation.of("one-leader", List.of(), "two leaders");
        Violation known = own.causedBy(ToyTarget.DEFECT);

        assertFalse(known.sameSignature(own));
        assertTrue(known.sameSignature(own.signature()));
    }

    private static Violation question(String kind) {
        return new Violation(DEFECTIVE.invariants().get(0).id(), List.of(), kind, "may be intended");
    }

    private static List<Standing> standings(SearchResult result) {
        return result.failures().stream().map(FailingExecution::standing).toList();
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
        Header header = usual.header().withTiming(Timing.SIMULATED);
        return new Search(() -> target, new SearchOptions(header, usual.invariants(), run, usual.settings(),
                EXECUTIONS, usual.time(), jobs, false));
    }
}
