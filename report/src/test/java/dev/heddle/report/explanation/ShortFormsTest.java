package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShortFormsTest {
    @Test
    void theAsksOfANodeDoNotLookLikeOneActor() {
        assertEquals("sends 1 to an ask by n1", ShortForms.plain("sends 1 to n1/ask"));
        assertEquals("GET /faq/ask of n1/asker", ShortForms.plain("GET /faq/ask of n1/asker"));
    }
}
