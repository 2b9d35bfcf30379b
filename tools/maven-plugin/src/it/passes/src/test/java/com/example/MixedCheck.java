package com.example;

import dev.heddle.api.Scenario;
import dev.heddle.junit.HeddleTest;
import org.junit.jupiter.api.Test;

/** A class for the goal {@code test}, which must run only the ordinary test. */
class MixedCheck {
    @Test
    void ordinary() {}

    @HeddleTest
    Scenario mustNotRun() {
        throw new AssertionError("a scenario ran while the tests were being listed");
    }
}
