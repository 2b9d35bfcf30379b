package dev.heddle.runner.minimize;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Minimized;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Verification;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinishedMinimizationTest {
    @ParameterizedTest
    @CsvSource({"DONE, true", "STEPS, true", "TIME, false", "STOPPED, false"})
    void aMinimizationIsFinishedUnlessMoreTimeCouldImproveIt(Minimized.Ending ending, boolean expected) {
        assertEquals(expected, isFinished(ending, List.of()));
    }

    @Test
    void aMinimizationThatFoundOtherViolationsIsNotStored() {
        assertFalse(isFinished(Minimized.Ending.DONE, List.of(violating("paid-once"))));
    }

    private static boolean isFinished(Minimized.Ending ending, List<Execution> others) {
        Execution found = violating("sold-once");
        Minimized minimized = new Minimized(found, found, 1, 1, false, ending, others, Map.of());
        return Minimization.Finished.of(new MinimizedFailure(
                minimized, Path.of("minimized.schedule"), Explanation.NONE, List.of(), Verification.NONE, null))
                .isPresent();
    }

    private static Execution violating(String invariant) {
        List<String> nodes = List.of("n1");
        Schedule schedule = new Schedule(Header.of("toy", 1, 1), List.of());
        return Execution.of(nodes, schedule, Violation.of(invariant, nodes, "twice"), 1);
    }
}
