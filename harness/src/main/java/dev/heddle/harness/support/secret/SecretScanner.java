package dev.heddle.harness.support.secret;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A scanner that finds the secrets in a string. No regular expression runs unless the text contains a secret key or a
 * URL.
 */
final class SecretScanner {
    /** The text between a key and its value in objects, settings, headers, JSON, Scala maps and source code. */
    private static final Pattern SEPARATOR = Pattern.compile("(?:\\\\*+[\"'] *+(?:[:=]|->|,(?= *[\"']))"
            + "|(?:: String)? *+=(?![=>])|: | -> ) *+(?<quote>\"\"\"|\\\\*+[\"'])?");

    /**
     * The password before the host of a URL. A port followed by parameters is not a password, even if the parameters
     * contain an @.
     */
    private static final Pattern URL_PASSWORD =
            Pattern.compile("://[^\\s/:\"',]*+:(?!\\d++[;?][\\w.-]++=)([^\\s/\"']+)@");

    private static final Pattern SCHEME = Pattern.compile(SecretKind.SCHEME);

    /** The end of a field in an object or a map. Its value may contain spaces. */
    private static final Pattern FIELD_END = Pattern.compile(", |[ ,][\\w.-]+=|\\R");

    private static final Pattern WORD_END = Pattern.compile("[,;]?\\s|[,;]$|\\\\?\"|[,;&][\\w.-]+=");

    /** The position of a value in a string, without its quotes. */
    record Range(int start, int end) {}

    private SecretScanner() {}

    /** Returns the first secret whose key ends after the given index, or null. */
    static @Nullable Range next(String text, int from) {
        for (int i = from + 1; i < text.length(); i++) {
            if (!mayEndKey(text, i)) {
                continue;
            }
            Range found = text.startsWith("://", i) ? inUrl(text, i) : afterKey(text, i);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static boolean mayEndKey(String text, int index) {
        char c = text.charAt(index);
        boolean mayBeginSeparator = c == '=' || c == ':' || c == ' ' || c == '"' || c == '\'' || c == '\\';
        return mayBeginSeparator && Character.isLetterOrDigit(text.charAt(index - 1));
    }

    private static @Nullable Range inUrl(String text, int schemeEnd) {
        Matcher url = URL_PASSWORD.matcher(text);
        return isAt(url, schemeEnd) ? new Range(url.start(1), url.end(1)) : null;
    }

    private static @Nullable Range afterKey(String text, int keyEnd) {
        SecretKind kind = SecretKind.ofKey(text, keyEnd);
        if (kind == null) {
            return null;
        }
        Matcher separator = SEPARATOR.matcher(text);
        if (!isAt(separator, keyEnd)) {
            return null;
        }
        Matcher scheme = SCHEME.matcher(text);
        int start = kind == SecretKind.TOKEN && isAt(scheme, separator.end()) ? scheme.end() : separator.end();
        String quote = separator.group("quote");
        int end = quote != null ? closingQuote(text, start, quote) : unquotedEnd(text, start, keyEnd);
        return start < end && kind.isSecret(text.substring(separator.end(), end)) ? new Range(start, end) : null;
    }

    private static boolean isAt(Matcher matcher, int index) {
        return matcher.region(index, matcher.regionEnd()).lookingAt();
    }

    /** Returns true if a key follows an opening bracket or a comma. */
    private static boolean isField(String text, int keyEnd) {
        int i = keyEnd - 1;
        while (i >= 0 && (Character.isLetterOrDigit(text.charAt(i)) || "._-".indexOf(text.charAt(i)) >= 0)) {
            i--;
        }
        return i >= 0 && ("[({".indexOf(text.charAt(i)) >= 0 || text.startsWith(", ", i - 1));
    }

    /** Returns the end of the text if the quote is missing, because the text may have been truncated. */
    private static int closingQuote(String text, int start, String quote) {
        int i = start;
        while (i < text.length() && !text.startsWith(quote, i)) {
            i += text.charAt(i) == '\\' ? 2 : 1;
        }
        return Math.min(i, text.length());
    }

    private static int unquotedEnd(String text, int start, int keyEnd) {
        Pattern delimiter = isField(text, keyEnd) ? FIELD_END : WORD_END;
        Matcher end = delimiter.matcher(text);
        int depth = 0;
        for (int i = start; i < text.length(); i++) {
            char c = text.charAt(i);
            if ("[({".indexOf(c) >= 0) {
                depth++;
            } else if ("])}".indexOf(c) >= 0) {
                depth--;
            }
            if (depth < 0) {
                // The bracket closes the object that contains the key.
                return i;
            }
            if (depth == 0 && isAt(end, i)) {
                return i;
            }
        }
        return text.length();
    }
}
