package dev.heddle.cli.init.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The part of a request that is sent. Any string may contain variables, such as {@code {{id}}}.
 *
 * @param target the URL, or only its path and query
 * @param headers the lines {@code NAME: VALUE}
 */
public record DraftMessage(String method, String target, List<String> headers, String body) {

    public UrlPath path() {
        return UrlPath.of(target);
    }

    DraftMessage withTarget(String other) {
        return new DraftMessage(method, other, headers, body);
    }

    DraftMessage withHeaders(UnaryOperator<String> change) {
        return new DraftMessage(method, target, headers.stream().map(change).toList(), body);
    }

    DraftMessage withBody(String other) {
        return new DraftMessage(method, target, headers, other);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(method + " " + target));
        lines.addAll(headers);
        if (!body.isBlank()) {
            lines.add("");
            lines.addAll(body.strip().lines().toList());
        }
        return lines;
    }
}
