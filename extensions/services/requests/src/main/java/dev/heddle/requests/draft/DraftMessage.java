package dev.heddle.requests.draft;

import dev.heddle.requests.httpfile.HttpFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a request that is sent. Any string may contain variables, such as {@code {{id}}}.
 *
 * @param target the URL, or only its path and query
 * @param headers the lines {@code NAME: VALUE}
 */
public record DraftMessage(String method, String target, List<String> headers, String body) {
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]");

    public UrlPath path() {
        return UrlPath.of(target);
    }

    DraftMessage withTarget(String other) {
        return new DraftMessage(method, other, headers, body);
    }

    DraftMessage withHeaders(UnaryOperator<String> change) {
        return new DraftMessage(method, target, headers.stream().map(change).toList(), body);
    }

    /** Returns this message with a header, which replaces any with the same name. */
    DraftMessage withHeader(String name, String value) {
        Stream<String> others = headers.stream().filter(header -> !header.split(":")[0].strip().equalsIgnoreCase(name));
        return new DraftMessage(method, target, Stream.concat(others, Stream.of(name + ": " + value)).toList(), body);
    }

    DraftMessage withBody(String other) {
        return new DraftMessage(method, target, headers, other);
    }

    DraftMessage withEachPart(UnaryOperator<String> change) {
        return withHeaders(change).withTarget(change.apply(target)).withBody(change.apply(body));
    }

    /** Returns the reason why a request file would read this message as something else, if there is one. */
    Optional<String> ambiguity() {
        if (!method.matches("[A-Z]+")) {
            return Optional.of("The method is invalid.");
        }
        if (!headers.stream().map(DraftMessage::oneLine).allMatch(HttpFile::isPlainHeader)) {
            return Optional.of("A header's name is invalid.");
        }
        if (!bodyLines().stream().allMatch(HttpFile::isPlainBodyLine)) {
            return Optional.of("A line of the body has a meaning in this file. Include the body from another file.");
        }
        return Optional.empty();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(oneLine(method + " " + target)));
        headers.forEach(header -> lines.add(oneLine(header)));
        if (!body.isBlank()) {
            lines.add("");
            lines.addAll(bodyLines());
        }
        return lines;
    }

    private List<String> bodyLines() {
        return body.strip().lines().map(DraftMessage::oneLine).toList();
    }

    /** Returns a string with spaces in place of its line breaks and other control characters. */
    static String oneLine(String text) {
        return CONTROL_CHARACTER.matcher(text).replaceAll(" ");
    }
}
