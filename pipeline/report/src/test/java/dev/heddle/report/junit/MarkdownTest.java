package dev.heddle.report.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MarkdownTest {
    @Test
    void markupWithinALineIsEscaped() {
        assertEquals("a\\*b\\* \\_c\\_ \\~d\\~ \\$e\\$ !\\[f](g) \\[^1] \\&amp; &lt;i> \\` \\| \\\\ \\#",
                Markdown.inline("a*b* _c_ ~d~ $e$ ![f](g) [^1] &amp; <i> ` | \\ #"));
    }

    @Test
    void addressesAndEmojisStayText() {
        assertEquals("http\\://a.example www\\.a.example \\:x:", Markdown.inline("http://a.example www.a.example :x:"));
    }

    @Test
    void ordinaryTextIsUnchanged() {
        String text = "Shop#sells: n1 -> n2 & (3.5s), at 12:30";
        assertEquals(text, Markdown.inline(text));
    }

    @Test
    void aCodeSpanKeepsItsBackticks() {
        assertEquals("`a b`", Markdown.code("a\nb"));
        assertEquals("``` `a`` ```", Markdown.code("`a``"));
    }

    @Test
    void bidirectionalControlsAreShown() {
        assertEquals("a\\\\u202e", Markdown.inline("a\u202e"));
        assertEquals("`a\\u2066`", Markdown.code("a\u2066"));
        assertEquals("    a\\u200f\n", Markdown.block("a\u200f"));
    }
}
