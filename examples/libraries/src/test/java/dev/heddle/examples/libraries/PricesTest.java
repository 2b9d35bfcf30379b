package dev.heddle.examples.libraries;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.junit.HeddleTest;

/** Each library starts anew in every execution, and does its work. */
class PricesTest {
    @HeddleTest(options = "library=caffeine", executions = 5)
    Scenario caffeineInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(options = "library=caffeine", executions = 3)
    Scenario caffeineInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(options = "library=guava", executions = 5)
    Scenario guavaInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(options = "library=guava", executions = 3)
    Scenario guavaInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(options = "library=hikari", executions = 5)
    Scenario hikariInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(options = "library=hikari", executions = 3)
    Scenario hikariInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }

    @HeddleTest(options = "library=guice", executions = 5)
    Scenario guiceInAnActor(Setup setup) {
        return PriceScenarios.actor(setup);
    }

    @HeddleTest(options = "library=guice", executions = 3)
    Scenario guiceInProcessesThatCrash(Setup setup) {
        return PriceScenarios.processes(setup);
    }
}
