package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.DraftMessage;
import dev.heddle.requests.draft.DraftRequest;
import dev.heddle.requests.draft.Placeholders;
import dev.heddle.requests.draft.RequestDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a Postman collection in the format 1, 2.0 or 2.1. */
public final class PostmanCollection {
    private static final Pattern PATH_VARIABLE = Pattern.compile("(?<=/):([a-zA-Z_][\\w-]*)");
    /** Matches a string, which is the group, or a comment. Postman removes the comments in JSON. */
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(?s)(\"(?:[^\"\\\\]++|\\\\.)*+\")|//[^\n]*|/\\*.*?\\*/");
    private static final Pattern SET_BY_CLIENT =
            Pattern.compile("(?i)host|content-length|postman-token|accept-encoding");

    private final Map<String, String> variables = new LinkedHashMap<>();
    private final List<DraftRequest> requests = new ArrayList<>();

    private PostmanCollection() {}

    public static boolean isCollection(DataTree document) {
        boolean hasFormat2 = document.get("info").exists() && document.get("item").isList();
        return hasFormat2 || PostmanUpgrade.isNeededBy(document);
    }

    /** Returns the document in a reply of Postman's API, and any other document as it is. */
    public static DataTree unwrapped(DataTree document) {
        return document.size() == 1 ? document.get("collection").or(document.get("environment")).or(document)
                : document;
    }

    /**
     * @param name the file's name, for the reader
     * @param environment an exported environment, or a missing value
     */
    public static RequestDraft convert(String name, DataTree collection, DataTree environment) {
        PostmanCollection converter = new PostmanCollection();
        converter.add(PostmanUpgrade.isNeededBy(collection) ? PostmanUpgrade.of(collection) : collection,
                DataTree.MISSING);
        converter.variables.putAll(PostmanVariables.of(environment.get("values")));
        return new RequestDraft("the Postman collection " + name, converter.variables, converter.requests);
    }

    private void add(DataTree item, DataTree inheritedAuth) {
        variables.putAll(PostmanVariables.of(item.get("variable")));
        DataTree own = item.get("request").get("auth").or(item.get("auth"));
        DataTree auth = own.get("type").text().matches("|inherit") ? inheritedAuth : own;
        item.get("item").items().forEach(child -> add(child, auth));
        if (item.has("request")) {
            requests.add(request(item, auth));
            requests.getLast().message().path().checkLength();
        }
    }

    private static DraftRequest request(DataTree item, DataTree auth) {
        DataTree request = item.get("request");
        String method = request.get("method").or(DataTree.of("GET")).text().toUpperCase(Locale.ROOT);
        // Postman keeps the body of a GET, but does not send it.
        DataTree body = method.equals("GET") ? DataTree.MISSING : request.get("body");
        String content = content(body);
        List<String> headers = headers(request);
        authorization(auth).ifPresent(header -> addIfAbsent(headers, header));
        contentType(body, content).ifPresent(type -> addIfAbsent(headers, "Content-Type: " + type));
        ScriptCaptures script = ScriptCaptures.ofPostman(testScript(item));
        DraftRequest result = DraftRequest.of(item.get("name").text(),
                new DraftMessage(method, PostmanVariables.translate(url(request.get("url").or(request))),
                        headers.stream().map(PostmanVariables::translate).toList(),
                        PostmanVariables.translate(content)),
                script.captures());
        for (String variable : script.untranslated()) {
            result = result.withComment("In Postman, a script sets " + variable + " here.");
        }
        if (body.get("mode").text().equals("file") || !body.get("formdata").items().isEmpty()) {
            return result.commentedOut("Files and multipart bodies are not converted.");
        }
        return result;
    }

    private static String url(DataTree url) {
        String raw = url.isScalar() ? url.text() : url.get("raw").text();
        if (raw.isEmpty()) {
            String query = pairs(url.get("query"));
            raw = joined(url.get("host"), ".") + (url.has("port") ? ":" + url.get("port").text() : "") + "/"
                    + joined(url.get("path"), "/") + (query.isEmpty() ? "" : "?" + query);
        }
        Map<String, String> values = PostmanVariables.of(url.get("variable"));
        // Collections that are made from OpenAPI have types in place of values.
        values.values().removeIf(value -> value.matches("<.*>"));
        return PATH_VARIABLE.matcher(raw.strip()).replaceAll(found -> Matcher.quoteReplacement(
                values.getOrDefault(found.group(1), Placeholders.of(found.group(1))))).replace(" ", "%20");
    }

    private static String joined(DataTree parts, String separator) {
        return parts.isScalar() ? parts.text()
                : parts.items().stream().map(DataTree::text).collect(Collectors.joining(separator));
    }

    private static List<String> headers(DataTree request) {
        return request.get("header").items().stream().filter(PostmanVariables::isEnabled)
                .filter(header -> !header.get("key").text().isBlank() && !header.get("value").text().isBlank())
                .filter(header -> !SET_BY_CLIENT.matcher(header.get("key").text()).matches())
                .map(header -> header.get("key").text().strip() + ": " + header.get("value").text().strip())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static void addIfAbsent(List<String> headers, String header) {
        if (headers.stream().noneMatch(other -> other.regionMatches(true, 0, header, 0, header.indexOf(':') + 1))) {
            headers.add(header);
        }
    }

    private static Optional<String> authorization(DataTree auth) {
        return Optional.ofNullable(switch (auth.get("type").text()) {
            case "bearer" -> "Authorization: Bearer " + setting(auth, "token", "token");
            case "oauth2" -> "Authorization: Bearer " + setting(auth, "accessToken", "token");
            case "basic" -> "Authorization: Basic " + setting(auth, "username", "username") + " "
                    + setting(auth, "password", "password");
            case "apikey" -> setting(auth, "key", "apiKeyHeader") + ": " + setting(auth, "value", "apiKey");
            default -> null;
        });
    }

    /** Returns a setting of an authorization, which is in an object in 2.0 and in a list in 2.1, or else a variable. */
    private static String setting(DataTree auth, String key, String variable) {
        DataTree settings = auth.get(auth.get("type").text());
        Stream<DataTree> listed = settings.items().stream().filter(entry -> entry.get("key").text().equals(key))
                .map(entry -> entry.get("value"));
        return Stream.concat(Stream.of(settings.get(key)), listed).map(value -> value.text().strip())
                .filter(value -> !value.isEmpty()).findFirst().orElse(Placeholders.of(variable));
    }

    private static String content(DataTree body) {
        String raw = body.get("raw").text().strip();
        return switch (body.get("mode").text()) {
            case "raw" -> isJson(raw) ? STRING_OR_COMMENT.matcher(raw).replaceAll("$1") : raw;
            case "urlencoded" -> pairs(body.get("urlencoded"));
            case "graphql" -> BodyText.of(graphQl(body.get("graphql")));
            default -> "";
        };
    }

    private static Map<String, Object> graphQl(DataTree query) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("query", query.get("query").text()));
        if (!query.get("variables").text().isBlank()) {
            body.put("variables", new BodyText.Unquoted(query.get("variables").text()));
        }
        return body;
    }

    private static Optional<String> contentType(DataTree body, String content) {
        if (content.isEmpty()) {
            return Optional.empty();
        }
        if (body.get("mode").text().equals("urlencoded")) {
            return Optional.of("application/x-www-form-urlencoded");
        }
        if (isJson(content) || body.get("options").get("raw").get("language").text().equals("json")) {
            return Optional.of("application/json");
        }
        return Optional.of(content.startsWith("<") ? "application/xml" : "text/plain");
    }

    private static boolean isJson(String content) {
        return content.startsWith("{") || content.startsWith("[");
    }

    private static String pairs(DataTree list) {
        FormText form = new FormText();
        list.items().stream().filter(PostmanVariables::isEnabled)
                .forEach(pair -> form.add(pair.get("key").text(), pair.get("value").text(), DataTree.MISSING));
        return form.text();
    }

    private static String testScript(DataTree item) {
        return item.get("event").items().stream().filter(event -> event.get("listen").text().equals("test"))
                .map(event -> joined(event.get("script").get("exec"), "\n")).collect(Collectors.joining("\n"));
    }
}
