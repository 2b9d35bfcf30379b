package dev.heddle.invariants;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import java.util.regex.Pattern;

/** A formatter for application text in reports: one line of bounded length that is the same in every run. */
public final class Text {
    private static final int MAX_LENGTH = 200;

    private static final Pattern BREAKS = Pattern.compile("\\s*\\R\\s*");

    private Text() {}

    /** Returns the text on one line, without identity hashes and lambda numbers, truncated to 200 characters. */
    public static String line(String text) {
        String line = BREAKS.matcher(text.strip()).replaceAll(" ");
        line = Secrets.mask(StableText.of(line));
        return line.length() <= MAX_LENGTH ? line : Excerpt.of(line, MAX_LENGTH - 1);
    }
}
