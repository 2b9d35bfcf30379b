package dev.heddle.runner.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaseResultTest {
    @Test
    void aLongTraceIsCutToItsExplanationAndItsLastSteps() {
        List<String> trace = new ArrayList<>(Collections.nCopies(15, "# a sentence"));
        trace.addAll(Collections.nCopies(1000, "a step"));

        List<String> details = CaseResult.failed(List.of("violated"), trace, List.of()).details();

        assertEquals(15, Collections.frequency(details, "# a sentence"));
        assertEquals("\u2026 980 lines omitted", details.get(16));
        assertEquals(20, Collections.frequency(details, "a step"));
    }
}
