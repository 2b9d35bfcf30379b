package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ShortFormsTest {
    @Test
    void longMessagesAreCutButStayDistinct() {
        String payload = "x".repeat(100_000);
        String first = ShortForms.examined("Put[" + payload + ", key=a]");

        assertTrue(first.startsWith("Put[xxx") && first.length() < 5_000, first.length() + " characters");
        assertNotEquals(first, ShortForms.examined("Put[" + payload + ", key=b]"));
    }

    @Test
    void theAsksOfANodeDoNotLookLikeOneActor() {
        assertEquals("an ask by n1", ShortForms.describingAsks("n1/ask"));
        assertEquals("n1/faq/ask", ShortForms.describingAsks("n1/faq/ask"));
    }
}
