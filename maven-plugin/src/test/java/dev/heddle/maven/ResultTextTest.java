package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultTextTest {
    @Test
    void aScheduleThatFailedVerificationIsNotOffered() throws IOException {
        ResultJson failed = ResultJson.parse("{\"schedule\":\"a\",\"verified\":false}");
        List<String> lines = ResultText.found(failed, failed);
        assertEquals(2, lines.size(), lines.toString());
        assertTrue(lines.get(1).startsWith("not verified"), lines.toString());
    }

    @Test
    void aPassNamesTheChecksThatDecidedNothing() throws IOException {
        assertEquals(List.of("not checked: no commands", "no-progress: undecided in 3 executions"),
                ResultText.caveats(ResultJson.parse(
                        "{\"unchecked\":[\"no commands\"],\"undecided\":{\"no-progress\":3}}")));
    }
}
