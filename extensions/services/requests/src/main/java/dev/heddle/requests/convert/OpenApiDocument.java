package dev.heddle.requests.convert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentFile;
import dev.heddle.requests.document.DocumentReader;
import dev.heddle.requests.draft.UrlPath;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An OpenAPI 3 document. Its references to itself are followed on demand, as schemas may be recursive. */
public final class OpenApiDocument {
    private static final List<String> METHODS = List.of("post", "get", "query", "put", "patch", "delete");
    private static final List<Pattern> MEDIA_TYPES = Stream
            .of("application/json.*", ".*json.*|\\*/\\*", ".*urlencoded.*", "(?s).*").map(Pattern::compile).toList();
    private static final Pattern INDEX = Pattern.compile("\\d{1,9}");
    private static final Pattern ESCAPES = Pattern.compile("(%\\p{XDigit}{2})++");
    /** The longest chain of references to references. */
    private static final int MAX_REFERENCES = 100;
    /** The depth to which the parts and alternatives of a schema are merged. */
    private static final int MAX_MERGE_DEPTH = 10;
    private static final int OUTLINE_DEPTH = 3;

    private final DataTree root;
    private final ExpansionBudget budget = new ExpansionBudget();
    private final Set<String> brokenReferences = new LinkedHashSet<>();
    private final List<ApiOperation> operations = new ArrayList<>();
    /** The values that references name, so far. */
    private final Map<String, DataTree> targets = new HashMap<>();
    /** The merged schemas so far, by the identity of their content in the document. */
    private final IdentityHashMap<Object, DataTree> schemas = new IdentityHashMap<>();

    /** @param parameters the parameters of the operation and of its path, with their references followed */
    record ApiOperation(String method, String template, DataTree details, List<DataTree> parameters) {
        UrlPath path() {
            return UrlPath.of(template);
        }

        boolean has(String wanted) {
            return method.equals(wanted);
        }

        /** Returns the parameter with a name, or a missing value. */
        DataTree parameter(String name) {
            return parameters.stream().filter(parameter -> parameter.get("name").text().equals(name)).findFirst()
                    .orElse(DataTree.MISSING);
        }

        String key() {
            return method + " " + template;
        }
    }

    /**
     * Reads a document, with the parts that it keeps in other files of a project.
     *
     * @param document the parsed text
     * @param file the file that has the text, if there is one
     * @throws IllegalArgumentException if the text is not a Swagger 2 or OpenAPI 3 document
     */
    public OpenApiDocument(String text, DataTree document, Optional<DocumentFile> file, DocumentReader reader)
            throws IOException {
        boolean isSwagger = isSwagger(document);
        budget.allowFor(text);
        ReferencedFiles files = new ReferencedFiles(file, reader, budget);
        DataTree bundled = files.bundled(document);
        brokenReferences.addAll(files.broken());
        root = isSwagger ? reader.upgraded(bundled) : bundled;
        follow(root.get("paths")).members().forEach((template, pathItem) -> addOperations(template, follow(pathItem)));
    }

    /** Returns the version that a document declares, or an empty string. */
    public static String versionOf(DataTree document) {
        return Stream.of("openapi", "swagger", "swaggerVersion").map(key -> document.get(key).text().strip())
                .filter(version -> !version.isEmpty()).findFirst().orElse("");
    }

    private static boolean isSwagger(DataTree document) {
        String version = versionOf(document);
        if (version.isEmpty()) {
            throw new IllegalArgumentException("it has no version; add a member such as 'openapi: 3.1.0'");
        }
        if (document.has("swagger") && version.matches("2(\\.0){0,2}")) {
            return true;
        }
        if (document.has("openapi") && version.matches("3(\\.[0-2]([.-].*)?)?")) {
            return false;
        }
        throw new IllegalArgumentException(
                "unknown version '%.20s'; convert it to Swagger 2.0 or OpenAPI 3.0 to 3.2".formatted(version));
    }

    /** Returns the references that could not be followed so far. */
    public Set<String> brokenReferences() {
        return brokenReferences;
    }

    DataTree root() {
        return root;
    }

    ExpansionBudget budget() {
        return budget;
    }

    List<ApiOperation> operations() {
        return operations;
    }

    private void addOperations(String template, DataTree pathItem) {
        UrlPath.of(template).checkLength();
        for (String method : METHODS) {
            if (pathItem.has(method) && !template.startsWith("x-")) {
                operations.add(operation(method, template, pathItem));
            }
        }
    }

    private ApiOperation operation(String method, String template, DataTree pathItem) {
        DataTree details = follow(pathItem.get(method));
        // An operation's parameter overrides its path's parameter with the same place and name.
        Map<String, DataTree> parameters = new LinkedHashMap<>();
        for (DataTree owner : List.of(pathItem, details)) {
            for (DataTree declared : owner.get("parameters").items()) {
                DataTree parameter = follow(declared);
                parameters.put(parameter.get("in").text() + parameter.get("name").text(), parameter);
            }
        }
        return new ApiOperation(method.toUpperCase(Locale.ROOT), template, details, List.copyOf(parameters.values()));
    }

    /** Returns the path of the first server's URL, without a final slash. */
    String basePath() {
        DataTree server = root.get("servers").firstItem();
        String url = server.get("url").text();
        for (Map.Entry<String, DataTree> variable : server.get("variables").members().entrySet()) {
            url = url.replace("{" + variable.getKey() + "}", variable.getValue().get("default").text());
        }
        return ("/" + url.replaceFirst("^(\\w+:)?//[^/]*|^localhost[^/]*", "")).replaceAll("^/+", "/")
                .replaceFirst("/$", "");
    }

    /** Returns the value that a reference names, or the value itself if it is no reference. */
    DataTree follow(DataTree value) {
        DataTree target = value;
        for (int i = 0; i < MAX_REFERENCES && target.get("$ref").isScalar(); i++) {
            target = targets.computeIfAbsent(target.get("$ref").text(), pointer -> at(root, pointer));
        }
        if (value.exists() && (!target.exists() || target.get("$ref").isScalar())) {
            brokenReferences.add(value.get("$ref").text());
            return DataTree.MISSING;
        }
        return target;
    }

    /** Returns the value at a JSON pointer in the fragment of a URL, such as {@code #/components/schemas/Pet}. */
    static DataTree at(DataTree document, String pointer) {
        DataTree value = document;
        for (String segment : UrlPath.of(pointer.replaceFirst("^#", "")).segments()) {
            String key = ESCAPES.matcher(segment)
                    .replaceAll(found -> Matcher.quoteReplacement(URLDecoder.decode(found.group(), UTF_8)))
                    .replace("~1", "/").replace("~0", "~");
            value = value.isList() && INDEX.matcher(key).matches() ? value.item(Integer.parseInt(key)) : value.get(key);
        }
        return value;
    }

    /** Returns a schema that is merged with its {@code allOf} parts, and with the first of its alternatives. */
    DataTree schema(DataTree declared) {
        budget.spend("");
        DataTree schema = follow(declared);
        return schemas.computeIfAbsent(schema.content().orElse(null), _ -> schema(schema, 0));
    }

    private DataTree schema(DataTree declared, int depth) {
        budget.spend("");
        DataTree schema = follow(declared);
        List<DataTree> parts = new ArrayList<>(schema.get("allOf").items());
        schema.get("oneOf").or(schema.get("anyOf")).items().stream()
                .filter(alternative -> !alternative.get("type").text().equals("null")).findFirst()
                .ifPresent(parts::add);
        if (parts.isEmpty() || depth == MAX_MERGE_DEPTH) {
            return schema;
        }
        return merge(parts.stream().map(part -> schema(part, depth + 1)).toList(), schema);
    }

    /** Merges a schema with its parts. Its own keywords take precedence. */
    private DataTree merge(List<DataTree> parts, DataTree schema) {
        Map<String, Object> merged = new LinkedHashMap<>();
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (DataTree part : Stream.concat(parts.stream(), Stream.of(schema)).toList()) {
            part.members().forEach((key, value) -> {
                // A part's example lacks the members of the other parts.
                boolean isPartialExample = part != schema && key.equals("example") && value.isObject();
                if (value.exists() && !isPartialExample) {
                    merged.put(key, value.content().orElseThrow());
                }
            });
            part.get("properties").members().forEach((name, value) -> properties.put(name, value.content().orElse("")));
            part.get("required").items().forEach(name -> required.add(name.text()));
        }
        required.forEach(budget::spend);
        merged.keySet().removeAll(List.of("allOf", "oneOf", "anyOf"));
        if (!properties.isEmpty()) {
            merged.put("properties", properties);
            merged.put("required", required);
        }
        return DataTree.of(merged);
    }

    /** Returns the media type of an operation's body that is easiest to write, if it has a body. */
    Optional<Map.Entry<String, DataTree>> body(ApiOperation operation) {
        Map<String, DataTree> types = follow(operation.details.get("requestBody")).get("content").members();
        return MEDIA_TYPES.stream().flatMap(pattern -> types.keySet().stream().filter(pattern.asMatchPredicate()))
                .findFirst().map(type -> Map.entry(type, follow(types.get(type))));
    }

    /** Returns the description of an operation's successful reply. */
    DataTree reply(ApiOperation operation) {
        DataTree replies = operation.details.get("responses");
        return follow(replies.get("201").or(replies.get("200")).or(replies.get("202")).or(replies.get("2XX"))
                .or(replies.get("default")));
    }

    /** Returns an object with the members that a body's schema declares, to some depth. */
    DataTree outline(DataTree mediaType) {
        return DataTree.of(outline(follow(mediaType).get("schema"), OUTLINE_DEPTH));
    }

    private Object outline(DataTree declared, int depth) {
        DataTree schema = schema(declared);
        if (schema.has("items")) {
            return List.of();
        }
        if (!schema.has("properties")) {
            return "";
        }
        Map<String, Object> members = new LinkedHashMap<>();
        if (depth > 0) {
            schema.get("properties").members().forEach((name, member) -> members.put(name, outline(member, depth - 1)));
        }
        return members;
    }
}
