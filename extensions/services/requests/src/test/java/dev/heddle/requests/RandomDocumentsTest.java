package dev.heddle.requests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.httpfile.HttpFile;
import dev.heddle.requests.httpfile.ResolvedRequest;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Properties of drafts from random and damaged documents. {@code -Ddocuments.seeds=N} runs more seeds. */
class RandomDocumentsTest {
    private static final int SEEDS = Integer.getInteger("documents.seeds", 20);
    private static final Path PROJECTS = Path.of("src/test/resources/projects");
    private static final List<String> WORDS = List.of("NO", "ON", "12:30", "Köln", "\"", "\\", "\n", "\t", "\r", " ",
            "###", "# ", "// ", "< a", "@a = 1", "%20", "&", "=", "+", "$1", "{", "\uD83D\uDE00", "\u2028", "\u202e",
            "null", "1e3", "*a", ": ", "/*");
    private static final List<String> SYNTAX = List.of("{", "}", "[", "]", ":", ",", "\"", "'", "\n", "\t", "\\", "&a ",
            "*a", "!!int ", "? ", "- ", "<<: ", "%", "|", "---\n", "\"\\U", "{{", ".nan", "\0");
    private static final List<Object> OTHER_TYPES = List.of("", "{{", "/{", -1, 2.5, 1e300, true, List.of(),
            List.of(List.of("a")), Map.of(), Map.of("$ref", "#"), Map.of("$ref", "#/paths"), Map.of("$ref", "\0"),
            Map.of("items", Map.of(), "minItems", "a"), Map.of("pattern", "[\\"), Map.of("", ""));

    @TempDir
    private Path project;

    @Test
    void aDraftReadsBackWithTheValuesOfItsDocument() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Map<String, Object> body = object(random, 3);
            String query = string(random);
            for (String template : List.of("""
                    {"openapi": "3.2.0", "paths": {"/a": {"post": {
                      "parameters": [{"name": "q", "in": "query", "required": true, "example": QUERY}],
                      "requestBody": {"content": {"application/json": {"example": BODY}}}}}}}""", """
                    openapi: 3.0.3
                    paths: {/a: {post: {parameters: [{name: q, in: query, required: true, example: QUERY}],
                      requestBody: {content: {application/json: {example: BODY}}}}}}""", """
                    {"swagger": "2.0", "paths": {"/a": {"post": {"parameters": [
                      {"name": "q", "in": "query", "required": true, "type": "string", "default": QUERY},
                      {"name": "b", "in": "body", "schema": {"type": "object", "example": BODY}}]}}}}""", """
                    {"info": {"_postman_id": "1"}, "item": [{"request": {"method": "POST",
                      "url": {"path": ["a"], "query": [{"key": "q", "value": QUERY}]},
                      "body": {"mode": "raw", "raw": TEXT}}}]}""")) {
                String document = template.replace("QUERY", json(query)).replace("BODY", json(body))
                        .replace("TEXT", json(json(body)));
                ResolvedRequest sent = DraftedProject.with(project, "api.json", document).firstSent();
                assertEquals(DataTree.of(body), DataTree.ofBody(sent.body()), document);
                assertEquals("/a?q=" + query, URLDecoder.decode(sent.target(), StandardCharsets.UTF_8), document);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"openapi/bank.yaml, openapi.yaml", "swagger/swagger.json, swagger.json",
        "postman/library.postman_collection.json, a.postman_collection.json",
        "postman1/notes.json, a.postman_collection.json"})
    void aDamagedDocumentGivesRequestsOrAMessage(String source, String name) throws IOException {
        // Each reference to another file would cause a message.
        String text = Files.readString(PROJECTS.resolve(source)).replace("parts/transfer.yaml", "#/components");
        DataTree tree = FakeService.READER.jsonOrYaml(text);
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] content = seed % 2 == 0 ? withDamagedBytes(text, random)
                    : json(withOtherTypes(tree, random)).getBytes(StandardCharsets.UTF_8);
            String shown = "seed " + seed + ": " + new String(content, StandardCharsets.UTF_8);
            DraftedProject drafted = assertDoesNotThrow(() -> DraftedProject.with(project, name, content), shown);
            if (drafted.draft().active().isEmpty() && !drafted.draft().origin().contains(name)) {
                assertFalse(drafted.warnings().isEmpty(), shown);
                assertTrue(drafted.warnings().get(0).contains(name), shown);
            } else if (!drafted.draft().active().isEmpty()) {
                assertEquals(drafted.draft().active().size(),
                        HttpFile.parse("draft", drafted.draft().text()).requests().size(), shown);
            }
        }
    }

    private static byte[] withDamagedBytes(String text, Random random) {
        int start = random.nextInt(text.length());
        int end = Math.min(text.length(), start + random.nextInt(20));
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return switch (random.nextInt(5)) {
            case 0 -> Arrays.copyOf(bytes, start);
            case 1 -> {
                bytes[start] = (byte) random.nextInt(256);
                yield bytes;
            }
            default -> (text.substring(0, start) + oneOf(SYNTAX, random) + text.substring(end))
                    .getBytes(StandardCharsets.UTF_8);
        };
    }

    private static Object withOtherTypes(DataTree tree, Random random) {
        if (random.nextInt(20) == 0) {
            return oneOf(OTHER_TYPES, random);
        }
        if (tree.isList()) {
            return tree.items().stream().map(item -> withOtherTypes(item, random)).toList();
        }
        Map<String, Object> members = new LinkedHashMap<>();
        tree.members().forEach((key, value) -> members.put(key, withOtherTypes(value, random)));
        return tree.isObject() ? members : tree.content().orElse("");
    }

    private static Map<String, Object> object(Random random, int depth) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            members.put(string(random), value(random, depth - 1));
        }
        return members;
    }

    private static Object value(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 6)) {
            case 0 -> random.nextInt();
            case 1 -> random.nextBoolean() ? (Object) random.nextBoolean() : (Object) (random.nextInt(1000) / 8.0);
            case 2, 3 -> string(random);
            case 4 -> object(random, depth);
            default -> new ArrayList<>(List.of(value(random, depth - 1), value(random, depth - 1)));
        };
    }

    /** Returns a string without two opening braces, which Postman reads as a variable. */
    private static String string(Random random) {
        return Stream.generate(() -> oneOf(WORDS, random)).limit(random.nextLong(1, 4)).collect(Collectors.joining())
                .replaceAll("\\{+", "{");
    }

    private static <T> T oneOf(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String json(Object value) {
        return DataTree.of(value).toJson();
    }
}
