package dev.heddle.harness.search.plan.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.plan.random.GapPlanner.GapTrial;
import dev.heddle.harness.search.plan.random.GapPlanner.WithAllFaults;
import dev.heddle.harness.search.plan.random.GapPlanner.WithoutFaults;
import dev.heddle.harness.search.trial.Prerequisite;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GapPlannerTest {
    private MissingEvidence missing = MissingEvidence.NONE;
    private final GapPlanner planner = new GapPlanner(1, () -> missing);

    /** Returns the trials that run if none of them brings any evidence. */
    private List<GapTrial> fruitlessTrials() {
        Optional<GapTrial> first = planner.batch(0).map(batch -> (GapTrial) batch.trials().get(0));
        return Stream.iterate(first, Optional::isPresent, trial -> planner.after(trial.orElseThrow()))
                .flatMap(Optional::stream).toList();
    }

    @Test
    void nothingRunsIfNoEvidenceIsMissing() {
        assertEquals(List.of(), fruitlessTrials());
    }

    @Test
    void itsOnlyBatchFollowsAllOthersWithTheNumberZero() {
        missing = new MissingEvidence(1, List.of(), true, List.of());
        assertEquals(Optional.of(new Prerequisite.AllEarlierBatches()), planner.prerequisite(0));
        assertEquals(Optional.empty(), planner.batch(1));
    }

    @Test
    void executionsWithoutFaultsComeFirstAndBothKindsGiveUp() {
        missing = new MissingEvidence(1, List.of("POST /orders"), true, List.of());
        List<GapTrial> trials = fruitlessTrials();
        assertEquals(new WithoutFaults(0, List.of("POST /orders"), 1, 0), trials.get(0));
        assertEquals(List.of(new WithAllFaults(0), new WithAllFaults(7)), List.of(trials.get(3), trials.get(10)));
        assertEquals(11, trials.size());
    }

    @Test
    void newEvidenceEarnsFurtherExecutions() {
        missing = new MissingEvidence(1, List.of(), false, List.of());
        assertEquals(Optional.of(new WithoutFaults(3, List.of(), 1, 0)),
                planner.after(new WithoutFaults(2, List.of(), 2, 2)));
    }
}
