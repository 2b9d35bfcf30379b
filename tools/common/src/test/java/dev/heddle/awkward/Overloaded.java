package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parameterized tests that have the same name. */
class Overloaded {

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void isPositive(int number) {
        assertTrue(number > 0);
    }

    @ParameterizedTest
    @ValueSource(doubles = 0.5)
    void isPositive(double number) {
        assertTrue(number > 0);
    }
}
