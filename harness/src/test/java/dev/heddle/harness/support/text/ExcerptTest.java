package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ExcerptTest {
    @Test
    void longTextsAreCutAroundTheirDifference() {
        String sent = "Order[" + "a".repeat(300) + ", state=open, " + "z".repeat(300) + "]";
        String received = sent.replace("open", "paid");

        assertEquals("Order[" + "a".repeat(24) + "…" + "a".repeat(22) + ", state=paid, " + "z".repeat(24) + "…",
                Excerpt.contrasted(received, sent));
    }

    @Test
    void aLineBreakIsAVisibleDifference() {
        assertEquals("a\\nb", Excerpt.contrasted("a\nb", "a b"));
        assertEquals("a b", Excerpt.contrasted("a b", "a\nb"));
    }

    @Test
    void aChangeWithinALongValueShowsOnlyItsPlace() {
        String before = "x".repeat(500) + "offset=3" + "y".repeat(500);
        String excerpt = Excerpt.contrasted(before.replace('3', '4'), before);
        assertTrue(excerpt.matches(".{1,70}offset=4.{1,40}"), excerpt);
    }
}
