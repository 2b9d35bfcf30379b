package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class TextTest {
    @Test
    void longTextsAreCutAroundTheirDifference() {
        String sent = "Order[" + "a".repeat(300) + ", state=open, " + "z".repeat(300) + "]";
        String received = sent.replace("open", "paid");

        assertEquals("Order[" + "a".repeat(24) + "…" + "a".repeat(22) + ", state=paid, " + "z".repeat(24) + "…",
                Text.contrasted(received, sent));
    }

    @Test
    void aLineBreakIsAVisibleDifference() {
        assertEquals("a\\nb", Text.contrasted("a\nb", "a b"));
        assertEquals("a b", Text.contrasted("a b", "a\nb"));
    }
}
