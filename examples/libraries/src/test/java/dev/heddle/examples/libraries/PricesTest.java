package dev.heddle.examples.libraries;

import dev.heddle.Heddle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each library starts anew in every execution, and does its work. */
class PricesTest {
    @ParameterizedTest
    @EnumSource
    void inAnActor(PriceSource library) {
        Heddle.settings().executions(5).check(() -> PriceScenarios.inActor(library));
    }

    @ParameterizedTest
    @EnumSource
    void inProcessesThatCrash(PriceSource library) {
        Heddle.settings().executions(3).check(() -> PriceScenarios.inProcesses(library));
    }
}
