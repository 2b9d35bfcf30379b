package dev.heddle.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SharedCausesTest {
    private final SharedCauses causes = new SharedCauses();

    private int printedLines(String test, Status status, String reason) {
        return causes.add(TestVerdict.notRun("A", test, status, reason)).size();
    }

    @Test
    void aCauseIsPrintedOnceAndThenCounted() {
        assertEquals(1, printedLines("one", Status.UNSUPPORTED, "needs Redis"));
        assertEquals(1, printedLines("two", Status.UNSUPPORTED, "needs MySQL"));
        assertEquals(0, printedLines("three", Status.UNSUPPORTED, "needs Redis"));

        assertEquals(List.of("unsupported: 2 tests have the cause that is shown above for the first of them:"
                + " A#one, A#three"), causes.repetitions());
    }

    @Test
    void eachFlakyTestIsPrinted() {
        assertEquals(1, printedLines("one", Status.FLAKY, "fails in 1 of 2 schedules"));
        assertEquals(1, printedLines("two", Status.FLAKY, "fails in 1 of 2 schedules"));
    }
}
