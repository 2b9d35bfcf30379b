package dev.heddle.extensions.init;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.httpfile.FileRequest;
import dev.heddle.requests.httpfile.HttpFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The outcome of each request of a file, in the file's order.
 *
 * @param lines the line of each request whose line is known, by its label
 */
public record RequestOutcomes(List<Row> rows, Map<String, Integer> lines) {
    public static final RequestOutcomes NONE = new RequestOutcomes(List.of(), Map.of());

    private static final Pattern MARKUP = Pattern.compile("(?is)<head>.*?</head>|<[^>]*>");
    private static final String INDENT = " ".repeat(7);
    private static final int SHOWN_CHARACTERS = 200;
    private static final int NO_REPLY = 0;
    private static final int FIRST_ERROR_STATUS = 400;
    private static final int FIRST_SERVER_ERROR_STATUS = 500;

    /**
     * The outcome of one request.
     *
     * @param status the reply's status, or 0 if there is no reply
     * @param reply the reply, whose body is the reason if there is none
     * @param exception the exception that the service has logged while it worked on the request
     */
    public record Row(String label, int status, SeenReply reply, Optional<String> exception) {
        boolean hasReply() {
            return status > NO_REPLY;
        }

        boolean hasSucceeded() {
            return hasReply() && status < FIRST_ERROR_STATUS;
        }

        String method() {
            return label.split(" ")[0];
        }

        String excerpt() {
            String body = reply.body().strip();
            String text = body.matches("(?is)<(!doctype|html).*") ? MARKUP.matcher(body).replaceAll(" ") : body;
            return Excerpt.of(Excerpt.withoutTokens(text).replaceAll("[\\s\\p{Cntrl}]+", " ").strip(),
                    SHOWN_CHARACTERS);
        }
    }

    /** Returns these outcomes with the lines that their requests have in a file. */
    public RequestOutcomes locatedIn(HttpFile file) {
        return new RequestOutcomes(rows,
                file.requests().stream().collect(Collectors.toMap(FileRequest::label, FileRequest::line)));
    }

    public boolean hasAnyReply() {
        return rows.stream().anyMatch(Row::hasReply);
    }

    public boolean areOnlyReads() {
        return !rows.isEmpty() && rows.stream().map(Row::method).allMatch("GET"::equals);
    }

    public boolean haveAllSucceeded() {
        return rows.stream().allMatch(Row::hasSucceeded);
    }

    public boolean haveAllFailed() {
        return !rows.isEmpty() && rows.stream().noneMatch(Row::hasSucceeded);
    }

    /** Returns the likely fix if all requests have failed. The first reply decides, as the others may depend on it. */
    public String remedy() {
        int status = rows.stream().filter(Row::hasReply).mapToInt(Row::status).findFirst().orElse(NO_REPLY);
        if (status >= FIRST_SERVER_ERROR_STATUS) {
            return "check the service's tables and settings in the scenario";
        }
        return switch (status) {
            case NO_REPLY -> "check that the service opens an HTTP port";
            case 401, 403 -> "add a request that logs in, and send its token with the others";
            case 404, 405 -> "check the paths, which may lack a prefix such as /api";
            default -> "correct the first request, as its reply suggests";
        };
    }

    /** Returns the exceptions that were logged for the failed requests, one on each line. */
    public String exceptions() {
        return rows.stream().filter(row -> !row.hasSucceeded()).flatMap(row -> row.exception.stream())
                .collect(Collectors.joining("\n"));
    }

    public List<SeenReply> replies() {
        return rows.stream().map(Row::reply).toList();
    }

    /** Returns the successful replies, by the index of their request. */
    public Map<Integer, SeenReply> successes() {
        Map<Integer, SeenReply> replies = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).hasSucceeded()) {
                replies.put(i, rows.get(i).reply);
            }
        }
        return replies;
    }

    /** Returns a line for each request, and after each failure one with its place and the start of its reply. */
    public List<String> table(Path file) {
        List<String> table = new ArrayList<>();
        for (Row row : rows) {
            String status = row.status == NO_REPLY ? "-" : Integer.toString(row.status);
            table.add("  %3s  %-6s %s".formatted(status, row.method(), row.label.substring(row.method().length())));
            if (!row.hasSucceeded()) {
                String place = lines.containsKey(row.label) ? file + ":" + lines.get(row.label) + "  " : "";
                table.add((INDENT + place + row.excerpt()).stripTrailing());
                row.exception.ifPresent(exception -> table.add(INDENT + "the service logs " + exception));
            }
        }
        if (rows.stream().anyMatch(row -> row.status >= FIRST_SERVER_ERROR_STATUS && row.exception.isEmpty())) {
            table.add("to see the exception behind a server error, make the service log it to the console");
        }
        return table;
    }

    public String summary() {
        return successes().size() + " of " + Quantity.of(rows.size(), "request") + " succeeded";
    }

    public List<Json> json() {
        return rows.stream().map(this::json).toList();
    }

    private Json json(Row row) {
        Json json = new Json().put("line", lines.get(row.label)).put("request", row.label)
                .put("status", row.status == NO_REPLY ? null : row.status).put("succeeded", row.hasSucceeded());
        if (row.hasSucceeded()) {
            return json;
        }
        return json.put("body", row.excerpt()).putIfPresent("exception", row.exception.orElse(null));
    }
}
