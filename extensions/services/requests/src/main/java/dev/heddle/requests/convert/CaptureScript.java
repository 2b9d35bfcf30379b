package dev.heddle.requests.convert;

import dev.heddle.requests.draft.ReplyCapture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The captures in a script of Postman or IntelliJ. The script is not run: only assignments of a part of the reply are
 * followed, in the order of the text, whatever conditions surround them.
 *
 * <p>The reader of request files is stricter, because it must reject a script whose effect is uncertain. A draft is a
 * guess that the first run checks, so this class also takes the captures in loops and callbacks.
 *
 * @param untranslated the variables that the script sets in another way
 */
record CaptureScript(List<ReplyCapture> captures, List<String> untranslated) {
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|(?<![:\"'\\\\])//[^\n]*");
    private static final String EXPRESSION = "(?:[^();\\n]|\\((?:[^()\\n]|\\([^()\\n]*\\))*\\))++";
    private static final Pattern STATEMENT = Pattern.compile(
            "(?:(?:pm\\.\\w+|client\\.global)\\.set|postman\\.set\\w+Variable)"
                    + "\\s*\\(\\s*[\"'`](?<set>[^\"'`]+)[\"'`]\\s*,"
                    + "\\s*(?<value>" + EXPRESSION + ")"
                    + "|(?:(?:var|let|const)\\s*\\{(?<members>[^}]*)}|(?<![\\w.$])(?<local>[\\w$]+))\\s*=(?![=>])\\s*"
                    + "(?!function|.*=>)(?<assigned>" + EXPRESSION + ")");
    private static final Pattern BODY = Pattern.compile("pm\\.response\\.(json|text)\\(\\)|responseBody|response\\.body"
            + "|JSON\\.parse\\((responseBody|pm\\.response\\.text\\(\\)|response\\.body)\\)");
    private static final Pattern HEADER = Pattern.compile("(?:pm\\.response\\.headers\\.get|postman\\.getResponseHeader"
            + "|response\\.headers\\.valueOf)\\([\"']([\\w-]+)[\"']\\)");
    private static final Pattern LOCAL = Pattern.compile("[\\w$]+");
    private static final Pattern MEMBERS =
            Pattern.compile("(\\.[a-zA-Z_]\\w*|\\[\\d+]|\\[\"" + ReplyCapture.PLAIN_KEY + "\"])*");

    static CaptureScript of(String script) {
        CaptureScript result = new CaptureScript(new ArrayList<>(), new ArrayList<>());
        Map<String, String> locals = new HashMap<>();
        Matcher statement = STATEMENT.matcher(COMMENT.matcher(script).replaceAll(""));
        while (statement.find()) {
            String variable = statement.group("set");
            if (variable != null) {
                result.captures.removeIf(earlier -> earlier.variable().equals(variableName(variable)));
                translate(statement.group("value"), locals).ifPresentOrElse(
                        value -> result.captures.add(new ReplyCapture(variableName(variable), value, Optional.empty())),
                        () -> result.untranslated.add(variable));
            } else if (statement.group("local") != null) {
                Optional<String> value = translate(statement.group("assigned"), locals);
                locals.compute(statement.group("local"), (name, earlier) -> value.orElse(null));
            } else {
                translate(statement.group("assigned"), locals)
                        .ifPresent(object -> destructure(statement.group("members"), object, locals));
            }
        }
        return result;
    }

    /** Returns a name of Postman, which may have any character, as that of a request file's variable. */
    static String variableName(String name) {
        return name.replaceAll("[^\\w-]", "_");
    }

    private static void destructure(String members, String object, Map<String, String> locals) {
        for (String member : members.split(",")) {
            String[] names = member.strip().split("\\s*:\\s*");
            if (names.length > 0) {
                withMembers(object, "." + names[0]).ifPresent(value -> locals.put(names[names.length - 1], value));
            }
        }
    }

    /** Returns an expression in IntelliJ's syntax, if it is a part of the reply. */
    private static Optional<String> translate(String source, Map<String, String> locals) {
        String expression = source.replaceAll("(\\|\\||\\?\\?).*|\\.toString\\(\\)|\\s", "").replace("?.", ".")
                .replace('\'', '"').replaceFirst("^String\\((.*)\\)$", "$1");
        Matcher header = HEADER.matcher(expression);
        if (header.matches()) {
            return Optional.of("response.headers.valueOf(\"" + header.group(1) + "\")");
        }
        Matcher body = BODY.matcher(expression);
        if (body.lookingAt()) {
            return withMembers(ReplyCapture.BODY, expression.substring(body.end()));
        }
        Matcher local = LOCAL.matcher(expression);
        if (local.lookingAt() && locals.containsKey(local.group())) {
            return withMembers(locals.get(local.group()), expression.substring(local.end()));
        }
        return Optional.empty();
    }

    private static Optional<String> withMembers(String object, String members) {
        boolean isPlain = MEMBERS.matcher(members).matches() && !members.endsWith(".length");
        return isPlain ? Optional.of(object + members) : Optional.empty();
    }
}
