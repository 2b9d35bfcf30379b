package dev.heddle.requests.httpfile;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A cursor over the tokens of a script, without its comments. */
final class ScriptTokens {
    private static final Pattern TOKEN = Pattern.compile(String.join("|",
            // A comment without an end, and an escaped quote, must not make each later one search to the end too.
            "(?<comment>//.*|(?s:/\\*.*?(?:\\*/|\\z)))",
            "(?<!\\\\)\"(?:[^\"\\\\\\n]++|\\\\.)*+\"",
            "(?<!\\\\)'(?:[^'\\\\\\n]++|\\\\.)*+'",
            "(?<!\\\\)`(?:[^`\\\\]++|\\\\.)*+`",
            // A slash starts a regular expression if it stands where no division can.
            "(?<=[(,=:!&|]\\s{0,4})/(?:[^/\\\\\\n]++|\\\\.)++/",
            "\\d++(?:\\.\\d++)?",
            "[\\p{L}\\w$]++",
            "[=!<>]==?|=>|\\|\\||\\?\\?|\\?\\.|\\+\\+|--|[-+*/]=|\\S"));
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

    private record ScriptToken(String text, FileLine line) {}

    private final List<ScriptToken> tokens = new ArrayList<>();
    private int position;

    ScriptTokens(List<FileLine> lines) {
        String script = lines.stream().map(FileLine::text).collect(Collectors.joining("\n"));
        Matcher token = TOKEN.matcher(script);
        int line = 0;
        int counted = 0;
        while (token.find()) {
            line += (int) script.substring(counted, token.start()).chars().filter(c -> c == '\n').count();
            counted = token.start();
            if (token.group("comment") == null) {
                // An absent value has no effect anyway, so optional chaining is the same as a dot.
                tokens.add(new ScriptToken(token.group().equals("?.") ? "." : token.group(), lines.get(line)));
            }
        }
    }

    boolean hasNext() {
        return position < tokens.size();
    }

    /** Returns the token at a distance from the next one, or an empty string if there is none. */
    String peek(int distance) {
        int index = position + distance;
        return index >= 0 && index < tokens.size() ? tokens.get(index).text() : "";
    }

    String next() {
        position++;
        return peek(-1);
    }

    /** Returns true if the next tokens are these, which are separated by spaces. */
    boolean isAt(String expected) {
        String[] words = expected.split(" ");
        for (int i = 0; i < words.length; i++) {
            if (!peek(i).equals(words[i])) {
                return false;
            }
        }
        return true;
    }

    void skip(int count) {
        position += count;
    }

    /** Skips to the next comma, semicolon, closing bracket or line break outside brackets. */
    void skipToEndOfItem() {
        int line = hasNext() ? line().number() : 0;
        for (int depth = 0; hasNext(); position++) {
            String token = peek(0);
            if (depth == 0 && (",;)]}".contains(token) || line().number() > line)) {
                return;
            }
            if ("([{".contains(token)) {
                depth++;
            } else if (")]}".contains(token)) {
                depth--;
            }
            line = line().number();
        }
    }

    int position() {
        return position;
    }

    void moveTo(int other) {
        position = other;
    }

    /** Returns the line of the next token, or of the last one at the end. */
    FileLine line() {
        return tokens.get(Math.min(position, tokens.size() - 1)).line();
    }

    static boolean isName(String token) {
        return token.matches("[\\p{L}_$][\\p{L}\\w$]*");
    }

    static boolean isString(String token) {
        return token.length() >= 2 && "\"'`".indexOf(token.charAt(0)) >= 0;
    }

    /** Returns true for a string that has no embedded expression. */
    static boolean isFixedString(String token) {
        return isString(token) && !(token.startsWith("`") && token.contains("${"));
    }

    /** Returns the value of a string token. */
    static String unquote(String token) {
        return ESCAPE.matcher(token.substring(1, token.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group(1))));
    }

    private static String unescape(String escape) {
        return switch (escape) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            default -> escape.length() == 1 ? escape : Character.toString(Integer.parseInt(escape.substring(1), 16));
        };
    }
}
