package dev.heddle.harness.search.plan.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FailureAvoidanceTest {
    private static final FuzzSettings SETTINGS = ToyTarget.of(3, Bug.NONE).settings(NetworkKind.FIFO);
    private static final int EXECUTIONS = 300;

    private FailureHistory history = FailureHistory.EMPTY;

    @Test
    void changesNothingUntilAnExecutionFails() {
        runKeepingGoing(planned -> Optional.empty());
        assertEquals(new PlannedExecution(new NumberedExecution(1, EXECUTIONS), SETTINGS, ""), plan(EXECUTIONS));
    }

    @Test
    void anExecutionDoesNotDependOnThoseOfItsOwnPeriod() {
        PlannedExecution before = plan(15);
        for (long number = 8; number < 15; number++) {
            history = history.plus(
                    FailureAvoidance.historyOf(new NumberedExecution(1, number), Optional.of(failureWith("crash"))));
        }
        assertEquals(before, plan(15));
    }

    @Test
    void aboutHalfOfTheExecutionsAvoidAFailureThatEveryCrashCauses() {
        List<PlannedExecution> all = runKeepingGoing(planned -> Optional.of(failureWith("crash"))
                .filter(failure -> planned.settings().faults().contains(Crash.KIND)));
        List<PlannedExecution> steered = all.stream().filter(planned -> !planned.purpose().isEmpty()).toList();
        assertEquals(EXECUTIONS / 2.0, steered.size(), EXECUTIONS / 10.0);
        for (PlannedExecution planned : steered) {
            assertEquals("without crash", planned.purpose());
            assertTrue(planned.settings().faults().contains(PartitionFault.KIND));
        }
    }

    @Test
    void avoidsOnlyTheFaultsWithoutWhichAFailureWasNeverSeen() {
        runKeepingGoing(planned -> Optional
                .of(planned.execution().number() == 0 ? failureWith("crash") : failureWith("crash", "isolation")))
                .forEach(planned -> assertTrue(planned.settings().faults().contains(PartitionFault.KIND)));
    }

    @Test
    void aFailureWithoutFaultsChangesNothing() {
        runKeepingGoing(planned -> Optional.of(failureWith()))
                .forEach(planned -> assertEquals(SETTINGS, planned.settings()));
    }

    private static FailureKind failureWith(String... faults) {
        return new FailureKind(new FailureKind.Symptom("lost", "lost", false), List.of(faults), List.of());
    }

    private List<PlannedExecution> runKeepingGoing(Function<PlannedExecution, Optional<FailureKind>> failure) {
        List<PlannedExecution> all = new ArrayList<>();
        for (long number = 0; number < EXECUTIONS; number++) {
            PlannedExecution planned = plan(number);
            history = history.plus(FailureAvoidance.historyOf(planned.execution(), failure.apply(planned)));
            all.add(planned);
        }
        return all;
    }

    private PlannedExecution plan(long number) {
        return FailureAvoidance.plan(new NumberedExecution(1, number), SETTINGS, history);
    }
}
