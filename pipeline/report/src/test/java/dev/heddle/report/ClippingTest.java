package dev.heddle.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ClippingTest {
    /** A lone surrogate cannot be encoded in a file. */
    @Test
    void surrogatePairIsNotSplit() {
        String text = "x".repeat(19_999) + "\uD83D\uDE00yz";
        assertEquals("x".repeat(19_999) + "… (4 more characters)", Clipping.clip(text));
    }
}
