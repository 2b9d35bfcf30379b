package dev.heddle.examples.libraries;

import dev.heddle.junit.HeddleTest;

/** Each library starts anew in every execution, and does its work. */
class PricesTest {
    @HeddleTest(value = PriceScenarios.class, method = "actor", targetOptions = "library=caffeine",
            executions = 5)
    void caffeineInAnActor() {}

    @HeddleTest(value = PriceScenarios.class, method = "processes", targetOptions = "library=caffeine",
            executions = 10)
    void caffeineInProcessesThatCrash() {}

    @HeddleTest(value = PriceScenarios.class, method = "actor", targetOptions = "library=guava",
            executions = 5)
    void guavaInAnActor() {}

    @HeddleTest(value = PriceScenarios.class, method = "processes", targetOptions = "library=guava",
            executions = 10)
    void guavaInProcessesThatCrash() {}

    @HeddleTest(value = PriceScenarios.class, method = "actor", targetOptions = "library=hikari",
            executions = 5)
    void hikariInAnActor() {}

    @HeddleTest(value = PriceScenarios.class, method = "processes", targetOptions = "library=hikari",
            executions = 10)
    void hikariInProcessesThatCrash() {}

    @HeddleTest(value = PriceScenarios.class, method = "actor", targetOptions = "library=guice",
            executions = 5)
    void guiceInAnActor() {}

    @HeddleTest(value = PriceScenarios.class, method = "processes", targetOptions = "library=guice",
            executions = 10)
    void guiceInProcessesThatCrash() {}
}
