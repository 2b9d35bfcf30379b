package dev.heddle.harness.support.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The invisible characters that change the direction of text, which have the Unicode property {@code Bidi_Control}. One
 * in an application's string can reorder the words that Heddle shows after it.
 */
public final class BidiControls {
    private static final String ALL = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";
    private static final Pattern ANY = Pattern.compile("[" + ALL + "]");
    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:\\\\|u(\\p{XDigit}{4}))");

    private BidiControls() {}

    static boolean includes(char character) {
        return ALL.indexOf(character) >= 0;
    }

    /** Replaces each of these characters with its Unicode escape, as a schedule may have it. */
    public static String escape(String text) {
        return ANY.matcher(text).replaceAll(control -> "\\\\u%04x".formatted((int) control.group().charAt(0)));
    }

    /** Changes JSON in ASCII so that its strings have the escapes in place of the characters after they are parsed. */
    public static String escapeWithinJson(String json) {
        return JSON_ESCAPE.matcher(json).replaceAll(escape -> {
            boolean isControl = escape.group(1) != null && includes((char) HexFormat.fromHexDigits(escape.group(1)));
            return isControl ? "\\\\$0" : "$0";
        });
    }
}
