package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class InertTextTest {
    private static final String HOSTILE = "é\u001b[2J\u009b\u0007\r\n \u00a0::error::a\nb ###[group]c ##vso[task.x]";

    @Test
    void commandsAreEscaped() {
        assertEquals("é\\u001b[2J\\u009b\\u0007\n \u00a0:\\u003aerror::a\nb ###\\u005bgroup]c ##vso\\u005btask.x]",
                InertText.of(HOSTILE));
    }

    @Test
    void filteringTwiceChangesNothing() {
        assertEquals(InertText.of(HOSTILE), InertText.of(InertText.of(HOSTILE)));
    }

    @Test
    void ordinaryTextStays() {
        String text = "Main::run at [::1]\n\t### Orders [1] #[a] \\n → 😀\n: a";
        assertEquals(text, InertText.of(text));
    }

    @Test
    void aStreamFiltersAcrossWrites() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = InertText.printingTo(new PrintStream(printed, true, StandardCharsets.UTF_8));
        for (byte next : (HOSTILE + "😀").getBytes(StandardCharsets.UTF_8)) {
            stream.write(next);
        }
        assertEquals(InertText.of(HOSTILE) + "😀", printed.toString(StandardCharsets.UTF_8));
    }

    @Test
    void bidirectionalControlsAreEscapedButRightToLeftTextStays() {
        assertEquals("שלום\\u202e\\u2066\\u061c\\u200f", InertText.of("שלום\u202e\u2066\u061c\u200f"));
    }
}
