package dev.heddle.extensions.trials.plan.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BurstPlannerTest {
    private static FaultTrial requestsOf(Planner planner) {
        return (FaultTrial) planner.batch(0).orElseThrow().trials().get(0);
    }

    @Test
    void everySecondBurstHasOneKindOfRequest() {
        FaultTrial requests = requestsOf(new BurstPlanner(List.of("pay", "refund"), 12, Priority.REQUIRED));
        assertTrue(requests.isConcurrent() && requests.faults().isEmpty());
        assertEquals(Map.of(3, "pay", 4, "pay", 5, "pay", 9, "refund", 10, "refund", 11, "refund"),
                requests.sequence().kinds());
    }

    @Test
    void itHasOneBatchWithinTheLimitOfCommands() {
        Planner planner = new BurstPlanner(List.of(), 5, Priority.REQUIRED);
        assertEquals(5, requestsOf(planner).requests());
        assertEquals(Optional.empty(), planner.batch(1));
        assertFalse(planner.priority(1).isUrgent());
    }
}
