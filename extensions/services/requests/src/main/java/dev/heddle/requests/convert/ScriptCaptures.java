package dev.heddle.requests.convert;

import dev.heddle.requests.draft.ReplyCapture;
import dev.heddle.requests.httpfile.SetVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The captures that a draft takes from a script of Postman or IntelliJ.
 *
 * @param untranslated the variables that the script sets in another way
 */
record ScriptCaptures(List<ReplyCapture> captures, List<String> untranslated) {
    static ScriptCaptures ofPostman(String script) {
        // In Postman, "response" can only be the script's own variable.
        return of(script.replaceAll("(?<![\\w.$\"'])response\\b", "response_")
                .replaceAll("\\b(pm\\.\\w+\\.set|postman\\.set\\w+Variable)\\b", "client.global.set")
                .replaceAll("\\bpm\\.response\\.(json|text)\\(\\)|(?<![\\w.$\"'])responseBody\\b(?!\\s*=[^=])",
                        ReplyCapture.BODY)
                .replaceAll("\\b(pm\\.response\\.headers\\.get|postman\\.getResponseHeader)\\b",
                        "response.headers.valueOf"));
    }

    static ScriptCaptures of(String script) {
        ScriptCaptures result = new ScriptCaptures(new ArrayList<>(), new ArrayList<>());
        for (SetVariable variable : SetVariable.allIn(script)) {
            String name = variableName(variable.name());
            result.captures.removeIf(earlier -> earlier.variable().equals(name));
            expressionOf(variable).ifPresentOrElse(
                    value -> result.captures.add(new ReplyCapture(name, value, Optional.empty())),
                    () -> result.untranslated.add(variable.name()));
        }
        return result;
    }

    /** Returns a name of Postman, which may have any character, as that of a request file's variable. */
    static String variableName(String name) {
        return name.replaceAll("[^\\w-]", "_");
    }

    /** Returns the value in IntelliJ's syntax, if it is a part of the reply whose names need no escapes. */
    private static Optional<String> expressionOf(SetVariable variable) {
        return switch (variable) {
            case SetVariable.FromHeader(_, String header) when header.matches("[\\w-]+") ->
                Optional.of("response.headers.valueOf(\"" + header + "\")");
            case SetVariable.FromBody(_, List<String> path) when isPlain(path) -> Optional
                    .of(path.stream().map(ScriptCaptures::step).collect(Collectors.joining("", ReplyCapture.BODY, "")));
            default -> Optional.empty();
        };
    }

    private static boolean isPlain(List<String> path) {
        return path.stream().allMatch(key -> key.matches(ReplyCapture.PLAIN_KEY) && !key.equals("length"));
    }

    private static String step(String key) {
        return key.matches("0|[1-9]\\d*") ? "[" + key + "]" : ReplyCapture.accessTo(key);
    }
}
