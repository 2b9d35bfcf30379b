package dev.heddle.runner.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.coverage.Coverage;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.fault.Pause;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoverageReportTest {
    @Test
    void theGapsDoNotDependOnTheOrderOfTheFaults() {
        assertEquals(new CoverageReport(new Coverage(), 1, List.of(Crash.KIND, Pause.KIND)).lines(),
                new CoverageReport(new Coverage(), 1, List.of(Pause.KIND, Crash.KIND)).lines());
    }
}
