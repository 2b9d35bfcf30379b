package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScopesTest {
    @ParameterizedTest
    @CsvSource({"shop-1.0-tests.jar, true", "shop-1.0-test.jar, true", "shop-1.0-test-fixtures.jar, true",
        "shop-testFixtures.jar, true", "shop-1.0-it.jar, true", "tests.jar, true", "spring-test-6.1.0.jar, false",
        "scalatest.jar, false", "junit.jar, false"})
    void aTestJarEndsWithItsClassifier(String name, boolean expected) {
        assertEquals(expected, Scopes.TEST_JAR.matcher(name).matches());
    }
}
