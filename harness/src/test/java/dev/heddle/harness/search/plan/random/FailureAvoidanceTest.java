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
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureAvoidanceTest {
    private static final FuzzSettings SETTINGS = ToyTarget.of(3, Bug.NONE).settings(NetworkKind.FIFO);
    private static final int EXECUTIONS = 300;

    private FailureHistory history = FailureHistory.EMPTY;

    @Test
    void changesNothingUntilAnExecutionIsDiscarded() {
        assertEquals(0, countDiscarded(planned -> false));
        assertEquals(new PlannedExecution(new NumberedExecution(1, EXECUTIONS), SETTINGS, ""), firstFor(EXECUTIONS));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 9})
    void losesAtMostATenthToADefectThatNeedsTwoFaults(int period) {
        int discarded = countDiscarded(
                planned -> !planned.execution().cautious() && planned.execution().number() % period == 0);
        assertTrue(discarded > 0 && discarded <= EXECUTIONS / 10, discarded + " were discarded");
    }

    @Test
    void losesAtMostATenthToADefectThatOneFaultCauses() {
        int discarded = countDiscarded(planned -> planned.settings().faults().contains(Crash.KIND));
        assertTrue(discarded <= EXECUTIONS / 10, discarded + " were discarded");
        assertTrue(firstFor(EXECUTIONS).settings().faults().size() >= SETTINGS.faults().size() - 1);
    }

    @Test
    void aRareDefectThatIsSeenEarlyLeavesMostExecutionsOrdinary() {
        countDiscarded(planned -> !planned.execution().cautious() && planned.execution().number() % 25 == 1);
        long cautious =
                LongStream.range(0, EXECUTIONS).filter(number -> firstFor(number).execution().cautious()).count();
        assertTrue(cautious <= EXECUTIONS / 10, cautious + " were cautious");
    }

    @Test
    void anExecutionDoesNotDependOnThoseOfItsOwnPeriod() {
        PlannedExecution before = firstFor(15);
        for (long number = 8; number < 15; number++) {
            history = history.plus(FailureAvoidance.discarded(new NumberedExecution(1, number), Set.of()));
        }
        assertEquals(before, firstFor(15));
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
            PlannedExecution planned = firstFor(number);
            history = history.plus(FailureAvoidance.counted(planned.execution(), failure.apply(planned)));
            all.add(planned);
        }
        return all;
    }

    private PlannedExecution firstFor(long number) {
        return plan(number).get(0);
    }

    private List<PlannedExecution> plan(long number) {
        return FailureAvoidance.plan(new NumberedExecution(1, number), SETTINGS, history);
    }

    private int countDiscarded(Predicate<PlannedExecution> meetsDefect) {
        int discarded = 0;
        for (long number = 0; number < EXECUTIONS; number++) {
            List<PlannedExecution> attempts = plan(number);
            List<PlannedExecution> failed = attempts.stream().takeWhile(meetsDefect).toList();
            for (PlannedExecution planned : failed) {
                history = history.plus(FailureAvoidance.discarded(planned.execution(), Set.of(Crash.KIND.id())));
            }
            history = history.plus(FailureAvoidance.counted(attempts.get(failed.size()).execution(), Optional.empty()));
            discarded += failed.size();
        }
        return discarded;
    }
}
