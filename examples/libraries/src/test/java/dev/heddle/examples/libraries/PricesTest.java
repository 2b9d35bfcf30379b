package dev.heddle.examples.libraries;

import dev.heddle.Heddle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each library starts anew in every execution, and does its work. */
class PricesTest {
    @ParameterizedTest
    @ValueSource(strings = {"CAFFEINE", "GUAVA", "HIKARI", "GUICE"})
    void inAnActor(String library) {
        Heddle.settings().executions(5).check(() -> PriceScenarios.inActor(PriceSource.valueOf(library)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CAFFEINE", "GUAVA", "HIKARI", "GUICE"})
    void inProcessesThatCrash(String library) {
        Heddle.settings().executions(3).check(() -> PriceScenarios.inProcesses(PriceSource.valueOf(library)));
    }
}
