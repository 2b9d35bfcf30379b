package dev.heddle.debugger;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A comparison of a node's field with a value, such as {@code n1.term>=2}. Numbers are compared numerically. */
record Condition(String subject, String operator, String value) {
    private static final Pattern FORM = Pattern.compile("([^=!<>~]*?)\\s*(==?|!=|<=|>=|<|>|~)\\s*(.*)");

    /** Parses a comparison. Returns null for any other text. */
    static Condition of(String text) {
        Matcher matcher = FORM.matcher(text);
        return matcher.matches()
                ? new Condition(matcher.group(1), matcher.group(2).replace("==", "="), matcher.group(3))
                : null;
    }

    /** Returns true if the value is not null and satisfies the comparison. */
    boolean holds(String actual) {
        int order = actual == null ? 0 : order(actual);
        return actual != null && switch (operator) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> actual.contains(value);
        };
    }

    private int order(String actual) {
        try {
            return new BigDecimal(actual).compareTo(new BigDecimal(value));
        } catch (NumberFormatException text) {
            return actual.compareTo(value);
        }
    }
}
