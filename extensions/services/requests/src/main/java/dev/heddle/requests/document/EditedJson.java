package dev.heddle.requests.document;

/**
 * JSON with comments and trailing commas, as editors allow it. Gson's lenient mode is no substitute: it reads {@code
 * ture} as a string, and a trailing comma as a further element.
 */
final class EditedJson {
    private static final int NONE = -1;

    private EditedJson() {}

    /** Replaces comments and trailing commas with spaces, so that an error keeps its line and column. */
    static String toStrict(String text) {
        StringBuilder strict = new StringBuilder(text);
        int commaAfterValue = NONE;
        char previous = ',';
        int end;
        for (int start = 0; start < text.length(); start = end) {
            end = endOfToken(text, start);
            char first = text.charAt(start);
            if (first == '/' && end > start + 1) {
                blank(strict, start, end);
            } else if (!Character.isWhitespace(first)) {
                if (commaAfterValue != NONE && (first == ']' || first == '}')) {
                    strict.setCharAt(commaAfterValue, ' ');
                }
                commaAfterValue = first == ',' && "[{,".indexOf(previous) < 0 ? start : NONE;
                previous = first;
            }
        }
        return strict.toString();
    }

    /** Returns the end of the string, the comment or the single character that begins at an index. */
    private static int endOfToken(String text, int start) {
        int end = start + 1;
        if (text.charAt(start) == '"') {
            while (end < text.length() && text.charAt(end) != '"') {
                end += text.charAt(end) == '\\' ? 2 : 1;
            }
            return end + 1;
        }
        if (text.startsWith("/*", start)) {
            int close = text.indexOf("*/", start + 2);
            return close < 0 ? text.length() : close + 2;
        }
        if (text.startsWith("//", start)) {
            while (end < text.length() && !isLineBreak(text.charAt(end))) {
                end++;
            }
        }
        return end;
    }

    private static void blank(StringBuilder text, int start, int end) {
        for (int i = start; i < end; i++) {
            if (!isLineBreak(text.charAt(i))) {
                text.setCharAt(i, ' ');
            }
        }
    }

    private static boolean isLineBreak(char character) {
        return character == '\n' || character == '\r';
    }
}
