package dev.heddle.trial;

import dev.heddle.api.Scenario;
import dev.heddle.junit.HeddleTest;

/** A class without any test of Jupiter, which the build tool itself has to discover. */
class ScenarioInBuildTest {
    @HeddleTest(executions = 2)
    Scenario sleeps() {
        return Scenario.processes(1, () -> Thread.sleep(60_000));
    }
}
