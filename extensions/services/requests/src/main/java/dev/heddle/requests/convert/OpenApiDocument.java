package dev.heddle.requests.convert;

import dev.heddle.harness.support.file.ProjectDirectory;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentReader;
import dev.heddle.requests.draft.UrlPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An OpenAPI 3 document. Its references to itself are followed on demand, as schemas may be recursive. */
public final class OpenApiDocument {
    private static final List<String> METHODS = List.of("post", "get", "put", "patch", "delete");
    private static final int MAX_REFERENCES = 10;
    private static final int OUTLINE_DEPTH = 3;

    private final DataTree root;
    private final ExpansionBudget budget = new ExpansionBudget();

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

    /** @param inlined a document without references to others, which the parser must never see */
    private OpenApiDocument(DataTree inlined, DocumentReader reader) throws IOException {
        String text = inlined.toJson();
        root = reader.openApi(text);
        budget.allowFor(text);
    }

    /** @throws IllegalArgumentException if the text is not a Swagger 2 or OpenAPI 3 document */
    public static OpenApiDocument parse(String text, DocumentReader reader) throws IOException {
        return new OpenApiDocument(ReferencedFiles.none(reader).inlined(text), reader);
    }

    /**
     * Reads a document, with the parts that it keeps in other files of a project.
     *
     * @throws IllegalArgumentException if the file is not a Swagger 2 or OpenAPI 3 document
     */
    public static OpenApiDocument read(Path file, ProjectDirectory project, DocumentReader reader) throws IOException {
        ReferencedFiles files = new ReferencedFiles(file.toRealPath(), project::hasFile, reader);
        return new OpenApiDocument(files.inlined(project.read(file)), reader);
    }

    DataTree root() {
        return root;
    }

    ExpansionBudget budget() {
        return budget;
    }

    List<ApiOperation> operations() {
        List<ApiOperation> operations = new ArrayList<>();
        for (Map.Entry<String, DataTree> path : root.get("paths").members().entrySet()) {
            for (String method : METHODS) {
                if (path.getValue().has(method)) {
                    operations.add(operation(method, path.getKey(), path.getValue()));
                }
            }
        }
        return operations;
    }

    private ApiOperation operation(String method, String template, DataTree pathItem) {
        DataTree details = pathItem.get(method);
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
        for (int i = 0; i < MAX_REFERENCES && target.has("$ref"); i++) {
            String reference = target.get("$ref").text();
            target = reference.startsWith("#") ? at(root, reference) : DataTree.MISSING;
        }
        return target;
    }

    /** Returns the value at a JSON pointer such as {@code #/components/schemas/Pet}. */
    static DataTree at(DataTree document, String pointer) {
        DataTree value = document;
        for (String key : UrlPath.of(pointer.replaceFirst("^#", "")).segments()) {
            value = value.get(key.replace("~1", "/").replace("~0", "~"));
        }
        return value;
    }

    /** Returns a schema that is merged with its {@code allOf} parts, and with the first of its alternatives. */
    DataTree schema(DataTree declared) {
        return schema(declared, 0);
    }

    private DataTree schema(DataTree declared, int depth) {
        budget.spend("");
        DataTree schema = follow(declared);
        List<DataTree> parts = new ArrayList<>(schema.get("allOf").items());
        schema.get("oneOf").or(schema.get("anyOf")).items().stream()
                .filter(alternative -> !alternative.get("type").text().equals("null")).findFirst()
                .ifPresent(parts::add);
        if (parts.isEmpty() || depth == MAX_REFERENCES) {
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
        return Stream.of("application/json.*", ".*json.*|\\*/\\*", ".*urlencoded.*", ".*")
                .flatMap(pattern -> types.entrySet().stream().filter(type -> type.getKey().matches(pattern)))
                .findFirst();
    }

    /** Returns the description of an operation's successful reply. */
    DataTree reply(ApiOperation operation) {
        DataTree replies = operation.details.get("responses");
        return follow(replies.get("201").or(replies.get("200")).or(replies.get("202")).or(replies.get("2XX"))
                .or(replies.get("default")));
    }

    /** Returns an object with the members that a body's schema declares, to some depth. */
    DataTree outline(DataTree mediaType) {
        return DataTree.of(outline(mediaType.get("schema"), OUTLINE_DEPTH));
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
