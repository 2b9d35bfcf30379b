package dev.heddle.examples.libraries;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.junit.HeddleTest;

/** Checks that each library is reinitialized in every execution, and performs the expected operations. */
class PricesTest {
    @HeddleTest(targetOptions = "library=caffeine", executions = 5)
    Scenario caffeineInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(targetOptions = "library=caffeine", executions = 10)
    Scenario caffeineInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(targetOptions = "library=guava", executions = 5)
    Scenario guavaInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(targetOptions = "library=guava", executions = 10)
    Scenario guavaInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(targetOptions = "library=hikari", executions = 5)
    Scenario hikariInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(targetOptions = "library=hikari", executions = 10)
    Scenario hikariInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(targetOptions = "library=guice", executions = 5)
    Scenario guiceInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(targetOptions = "library=guice", executions = 10)
    Scenario guiceInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }
}
