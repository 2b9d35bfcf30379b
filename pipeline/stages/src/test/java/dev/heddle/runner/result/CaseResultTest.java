package dev.heddle.runner.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.runner.verdict.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaseResultTest {
    @Test
    void aLongStackKeepsItsTop() {
        List<String> stack = new ArrayList<>(Collections.nCopies(60, "at the top"));
        stack.addAll(Collections.nCopies(500, "further down"));

        List<String> details =
                CaseResult.failed(Status.UNSUPPORTED, List.of("rejected"), stack, List.of()).details();

        assertEquals(60, Collections.frequency(details, "at the top"));
        assertEquals(20, Collections.frequency(details, "further down"));
    }
}
