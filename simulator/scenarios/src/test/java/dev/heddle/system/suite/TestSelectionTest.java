package dev.heddle.system.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSelectionTest {
    @ParameterizedTest
    @CsvSource({"CartTest, adds, true", "CartTest#adds, adds, true", "CartTest#adds, addsTwice, false",
        "CartTest#adds, adds[2], true", "CartTest#adds[2], adds, true", "CartTest#adds[2], adds[3], false",
        "CartTest#adds[int], adds[int][2], true", "CartTest#adds[int], adds[long][2], false",
        "CartTest#pops, WhenEmpty.pops, false", "CartTest#WhenEmpty.pops, WhenEmpty[1].pops[2], true",
        "CartTest#pops, [1].pops, true"})
    void aMethodSelectsItsInvocationsAndAnInvocationItsMethod(String selection, String test, boolean included) {
        assertEquals(included, TestSelection.parse(selection).includes(test));
    }

    @Test
    void aDescriptionMayContainBracketsAndHashes() {
        String description = "keeps [a] and issue #7 apart";
        assertEquals(new TestSelection("CartSpec", List.of(description)),
                TestSelection.parse("CartSpec#" + description));
        assertEquals(description, TestSelection.method(description));
    }

    @Test
    void theNameOfACheckTellsAWarningFromItsTest() {
        TestCheck warning = new TestCheck("adds", "thread-died@Cart.java:7");
        assertEquals(warning, TestCheck.named(warning.name()));
        assertFalse(warning.isAboutWaiting());
        assertTrue(new TestCheck("adds", "thread-blocked@Cart.java:7").isAboutWaiting());
        assertFalse(TestCheck.named("adds").isWarning());
    }
}
