package dev.heddle.harness.search.plan.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefectAvoidanceTest {
    private static final FuzzSettings SETTINGS = ToyTarget.of(3, Bug.NONE).settings(NetworkKind.FIFO);
    private static final int EXECUTIONS = 300;

    private final DefectAvoidance avoidance = new DefectAvoidance(true);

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
            avoidance.discarded(new NumberedExecution(1, number), Set.of());
        }
        assertEquals(before, firstFor(15));
    }

    private PlannedExecution firstFor(long number) {
        return avoidance.plan(1, number, SETTINGS).get(0);
    }

    private int countDiscarded(Predicate<PlannedExecution> meetsDefect) {
        int discarded = 0;
        for (long number = 0; number < EXECUTIONS; number++) {
            List<PlannedExecution> attempts = avoidance.plan(1, number, SETTINGS);
            List<PlannedExecution> failed = attempts.stream().takeWhile(meetsDefect).toList();
            failed.forEach(planned -> avoidance.discarded(planned.execution(), Set.of(Crash.KIND.id())));
            avoidance.counted(attempts.get(failed.size()).execution());
            discarded += failed.size();
        }
        return discarded;
    }
}
