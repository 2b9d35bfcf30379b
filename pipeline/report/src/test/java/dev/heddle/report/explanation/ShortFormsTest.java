package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShortFormsTest {
    @Test
    void theAsksOfANodeDoNotLookLikeOneActor() {
        assertEquals("an ask by n1", ShortForms.describingAsks("n1/ask"));
        assertEquals("n1/faq/ask", ShortForms.describingAsks("n1/faq/ask"));
    }
}
