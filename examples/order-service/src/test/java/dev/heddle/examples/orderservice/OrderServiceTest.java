package dev.heddle.examples.orderservice;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.explanationfiles.SavedSchedules;
import dev.heddle.junit.HeddleTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class OrderServiceTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(OrderServiceTest.class);

    @HeddleTest(executions = 1)
    Scenario billsEachOrderOnce(Setup setup) {
        return OrderServiceScenario.scenario(setup);
    }

    /** Explaining these failures takes minutes, so the test runs only with {@code -Dtest.tier=slow}. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"fire-and-forget, never published; pekko_projection_offset_store", "early-commit, never processed",
        "random-id, processed twice", "renamed-field, produces null"})
    void aMistakeHasItsExplanation(String bug, String facts) throws Exception {
        SCHEDULES.tells(bug, facts.split("; "));
    }
}
