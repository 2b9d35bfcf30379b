package com.example;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.junit.HeddleTest;

class GlassTest {
    @HeddleTest(executions = 50, regressions = "src/test/schedules")
    Scenario neverSpills(Setup setup) {
        return new GlassScenario().glass(setup);
    }
}
