package dev.heddle.harness.search.plan.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RandomPlannerTest {
    private static final FuzzSettings SETTINGS = ToyTarget.of(3, Bug.NONE).settings(NetworkKind.FIFO);

    @Test
    void eachBatchIsTheExecutionWithItsNumber() {
        Planner planner = new RandomPlanner(SETTINGS, 5, Optional.of(() -> FailureHistory.EMPTY));
        assertEquals(List.of(new PlannedExecution(new NumberedExecution(5, 42), SETTINGS, "")),
                planner.batch(42).orElseThrow().trials());
        assertEquals(Priority.RANDOM_EXECUTION, planner.priority(42));
    }

    @Test
    void onlyAPlannerThatLearnsWaitsForTheEarlierPeriods() {
        Planner learning = new RandomPlanner(SETTINGS, 1, Optional.of(() -> FailureHistory.EMPTY));
        assertEquals(Optional.empty(), learning.prerequisite(3));
        assertEquals(Optional.of(new Prerequisite.OwnBatchesBelow(8)), learning.prerequisite(15));
        assertEquals(Optional.empty(), new RandomPlanner(SETTINGS, 1, Optional.empty()).prerequisite(15));
    }
}
