package dev.heddle.examples.libraries;

import dev.heddle.Heddle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each library starts anew in every execution, and does its work. */
class PricesTest {
    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "guava", "hikari", "guice"})
    void inAnActor(String library) {
        Heddle.settings().options("library=" + library).executions(5).check(PriceScenarios::actor);
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "guava", "hikari", "guice"})
    void inProcessesThatCrash(String library) {
        Heddle.settings().options("library=" + library).executions(3).check(PriceScenarios::processes);
    }
}
