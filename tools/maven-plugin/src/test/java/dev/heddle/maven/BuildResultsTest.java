package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Shard;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildResultsTest {
    private static final RunResult PASSED =
            RunResult.ofSuite(Verdict.PASS, Shard.WHOLE, new SuiteSummary(0, List.of()));

    private final BuildResults results = new BuildResults();

    @Test
    void aBuildIsUncheckedIfNoModuleHasCheckedATest() {
        assertFalse(results.recordEnd("model", false, 2));
        assertTrue(results.recordEnd("service", true, 2));
        assertTrue(results.isUnchecked());
    }

    @Test
    void oneModuleWithATestIsEnough() {
        results.add(PASSED, 1);
        results.recordEnd("model", false, 2);
        results.recordEnd("service", false, 2);
        assertFalse(results.isUnchecked());
    }

    @Test
    void aBuildMaySkipTheGoal() {
        assertTrue(results.recordEnd("model", true, 1));
        assertFalse(results.isUnchecked());
    }

    @Test
    void aModuleGetsItsShareOfTheTimeThatIsLeft() {
        Map<String, Long> sizes = Map.of("model", 2L, "service", 6L, "web", 2L);
        assertEquals(200, results.nanosFor("model", 1000, sizes));
        results.add(PASSED, 40);
        results.recordEnd("model", false, 3);
        assertEquals(720, results.nanosFor("service", 1000, sizes));
    }
}
