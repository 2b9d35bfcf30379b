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

    @Test
    void aLongExplanationKeepsItsEnd() {
        List<String> trace = new ArrayList<>(Collections.nCopies(500, "# a sentence"));
        trace.addAll(List.of("# the state at the end", "a step"));

        List<String> details = CaseResult.failed(List.of("violated"), trace, List.of()).details();

        assertEquals(179, Collections.frequency(details, "# a sentence"));
        assertEquals(1, Collections.frequency(details, "# the state at the end"));
    }

    @Test
    void aLongStackKeepsItsTop() {
        List<String> stack = new ArrayList<>(Collections.nCopies(60, "at the top"));
        stack.addAll(Collections.nCopies(500, "further down"));

        List<String> details = CaseResult.failed(List.of("rejected"), stack, List.of()).details();

        assertEquals(60, Collections.frequency(details, "at the top"));
        assertEquals(20, Collections.frequency(details, "further down"));
    }
}
