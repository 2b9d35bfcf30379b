package dev.heddle.requests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.requests.document.DocumentFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApiDocumentsTest {
    private static final String YAML = """
            openapi: 3.0.3
            paths:
              /orders:
                post:
                  requestBody:
                    content:
                      application/json:
                        example: {city: Köln}
            """;
    private static final String JSON = """
            {
              "openapi": "3.0.3",
              "paths": {"/orders": {"post": {
                "requestBody": {"content": {"application/json": {"example": {"city": "Köln"}}}}}}}
            }
            """;
    private static final String POSTMAN = """
            {
              "info": {"_postman_id": "1"},
              "item": [{"request": {"method": "POST", "url": "/orders",
                "body": {"mode": "raw", "raw": "{ \\"city\\": \\"Köln\\" }"}}}]
            }
            """;

    @TempDir
    private Path project;

    @ParameterizedTest
    @ValueSource(strings = {"shop.yaml", "shop.json", "postman.json"})
    void aFileAsPeopleSaveItGivesTheSameRequests(String name) throws IOException {
        String text = textOf(name);
        String comment = name.endsWith(".yaml") ? "# note" : "// note";
        List<byte[]> forms = List.of(("\uFEFF" + text).getBytes(UTF_8), text.getBytes(UTF_16),
                ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE), text.replace("\n", "\r").getBytes(UTF_8),
                ("\n" + text).replace("\n", "  \n\n").getBytes(UTF_8), text.replace("\n", "\t\n").getBytes(UTF_8),
                text.replace(": \"", ":  \"").replace(": 3", ":\t3").getBytes(UTF_8),
                text.replace("\n", "\n\t\n").getBytes(UTF_8),
                ("\n" + text).replace("\n", " " + comment + "\n").getBytes(UTF_8));
        DraftedProject clean = DraftedProject.with(project, name, text);

        assertEquals("{ \"city\": \"Köln\" }", clean.firstSent().body());
        for (byte[] form : forms) {
            assertEquals(clean, DraftedProject.with(project, name, form), new String(form, ISO_8859_1));
        }
        assertEquals(clean.draft().requests(),
                DraftedProject.with(project, name.toUpperCase(Locale.ROOT), text).draft().requests());
    }

    @Test
    void requestFilesMayHaveAnyCaseAndUtf16() throws IOException {
        Files.writeString(project.resolve("A.HTTP"), "POST /notes\r\n", UTF_16);
        Files.writeString(project.resolve("b.Rest"), "GET /notes/17\n");
        assertHas(DraftedProject.of(project).draft().text(), "GET /notes/{{noteId}}");
    }

    @ParameterizedTest
    @CsvSource({"shop.yaml, 8", "shop.json, 4", "postman.json, 4"})
    void invalidBytesAreNamedWithTheirLine(String name, int line) throws IOException {
        assertEquals(
                List.of("cannot read " + name + ":" + line
                        + ": the byte 0xf6 is not valid UTF-8; save the file as UTF-8"),
                DraftedProject.with(project, name, textOf(name).getBytes(ISO_8859_1)).warnings());
        byte[] withoutMark = textOf(name).replace('ö', 'o').getBytes(UTF_16LE);
        assertHas(DraftedProject.with(project, name, withoutMark).warnings(), name + ":1: ", "byte order mark");
    }

    @Test
    void otherFilesCauseNoWarning() throws IOException {
        Files.writeString(project.resolve("cities.json"), "[\"Köln\"]", ISO_8859_1);
        Files.writeString(project.resolve("package.json"), "{\"uses\": {\"swagger\": \"2.1\", \"postman\": \"1\"}}");
        Files.writeString(project.resolve("application.yaml"), "swagger:\n  enabled: true\n");
        assertEquals(List.of(), DraftedProject.of(project).warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openapi: 3.0.3 | openapi: 4.0.0        | unknown version '4.0.0'
            openapi: 3.0.3 | openapi: 3.3.0        | unknown version '3.3.0'
            openapi: 3.0.3 | swaggerVersion: "1.2" | unknown version '1.2'
            openapi: 3.0.3 | openapi:              | it has no version
            paths:         | pathz:                | it has no request
            {city: Köln}   | {city: ]              | malformed YAML at line 8
            {city: Köln}   | *city                 | malformed YAML at line 8
            Köln           | K\\eln                | malformed YAML at line 8: the character U+001B
            example:       | $ref: "#/none" #      | cannot follow 1 reference
            example:       | $ref: none.yaml #     | such as 'none.yaml'
            """)
    void aDocumentThatCannotBeUsedIsNamed(String part, String damage, String message) throws IOException {
        String text = YAML.replace(part, damage.replace("\\e", "\u001b"));
        assertHas(DraftedProject.with(project, "shop.yaml", text).warnings(), "shop.yaml", message);
    }

    @Test
    void aServedDocumentThatCannotBeReadIsNamed() throws IOException {
        RequestSearch search = FakeService.search(project);
        search.fromServedDocument(List.of(JSON.replace("3.0.3", "4.0.0")));
        assertHas(search.takeWarnings(), "that the service serves: unknown version");
    }

    @Test
    void aFileIsReadUpToTheLimitAndNamedBeyondIt() throws IOException {
        assertHas(DraftedProject.with(project, "shop.json", JSON + " ".repeat(11 << 20)).draft().text(), "Köln");

        try (RandomAccessFile file = new RandomAccessFile(project.resolve("shop.json").toFile(), "rw")) {
            file.setLength(((long) DocumentFile.MAX_MEBIBYTES << 20) + 1);
        }
        assertHas(DraftedProject.of(project).warnings(), "shop.json: the file is larger than the limit of 100 MiB");
    }

    @Test
    void deepNestingIsRefusedInAReferencedFile() throws IOException {
        Files.writeString(project.resolve("part.yaml"), "a: " + nested(300));
        Exception refusal = assertThrows(OversizedSourceException.class,
                () -> DraftedProject.with(project, "shop.yaml", YAML.replace("example:", "$ref: part.yaml #")));
        assertHas(refusal.getMessage(), "part.yaml: nested more than 255 levels deep");
    }

    @Test
    void deepNestingIsRefusedInAnEnvironmentFile() throws IOException {
        Files.writeString(project.resolve("http-client.env.json"), "{\"a\": " + nested(300) + "}");
        Exception refusal = assertThrows(OversizedSourceException.class,
                () -> DraftedProject.with(project, "shop.http", "GET /notes/{{id}}\n"));
        assertHas(refusal.getMessage(), "http-client.env.json: nested more than 255 levels deep");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.yaml", "shop.json", "postman.json"})
    void deepNestingIsRefused(String name) throws IOException {
        String member = name.endsWith(".yaml") ? "paths:" : "\"(paths|item)\":";
        String template = textOf(name).replaceFirst(member, name.endsWith(".yaml") ? "a: DEEP\n$0" : "\"a\": DEEP, $0");
        assertHas(DraftedProject.with(project, name, template.replace("DEEP", nested(254))).draft().text(), "Köln");
        for (int depth : List.of(255, 100_000)) {
            Exception refusal = assertThrows(OversizedSourceException.class,
                    () -> DraftedProject.with(project, name, template.replace("DEEP", nested(depth))));
            assertHas(refusal.getMessage(), name + ": nested more than 255 levels deep at line ");
        }
    }

    @Test
    void anAliasCountsWithItsOwnNesting() {
        String text = YAML + "a: &a " + nested(254) + "\nb: [*a]";
        Exception refusal =
                assertThrows(OversizedSourceException.class, () -> DraftedProject.with(project, "shop.yaml", text));
        assertHas(refusal.getMessage(), "255 levels deep at line 10");
    }

    @Test
    void anExampleMayBeAsDeepAsTheLimit() throws IOException {
        assertHas(body("example: " + "{a: ".repeat(248) + "end" + "}".repeat(248)), "{ \"a\": \"end\" }");
    }

    @Test
    void aPathBeyondTheLimitIsNamed() throws IOException {
        for (String name : List.of("shop.json", "postman.json")) {
            String text = textOf(name).replace("/orders", "/add".repeat(20_000));
            assertHas(DraftedProject.with(project, name, text).warnings(), name, "more than 100 segments");
        }
    }

    @Test
    void yamlIsVersion12() throws IOException {
        assertEquals("{ \"a\": [ \"NO\", \"ON\", \"12:30\", \"2020-01-02\", \"1_000\", \"${A}\", 10, 8, true ] }",
                body("example: {a: [NO, ON, 12:30, 2020-01-02, 1_000, '${A}', 010, 0o10, True], b: ~}"));
        assertEquals("{ \"1.10\": \"7\", \"b\": 3, \"c\": 2 }",
                body("example: {1.10: !!str 7, <<: [{b: 1}, {b: 4, c: 2}], b: 3}"));
    }

    @Test
    void anExampleGetsTheTypeOfItsSchema() throws IOException {
        assertEquals("{ \"zip\": \"50667\", \"size\": 3, \"far\": 1 }", body("""
                schema: {properties: {zip: {type: string, example: 50667}, size: {type: integer, example: '3'},
                  far: {type: number, example: .inf, maximum: .inf}}}""".replace("\n", "")));
    }

    @Test
    void aListKeepsTheItemsOfItsExampleUnlessTheyWouldShareAnId() throws IOException {
        assertEquals("[ { \"{a\": 1 }, 2 ]", body("example: [{'{a': 1}, 2]"));

        String text = YAML.replace("{city: Köln}", "[{teaId: 1}, {teaId: 2}]") + "  /teas: {post: {}}";
        assertHas(DraftedProject.with(project, "shop.yaml", text).draft().text(), "\n[ { \"teaId\": {{teaId}} } ]");
    }

    @Test
    void version32KeepsItsBodies() throws IOException {
        String text = DraftedProject.with(project, "shop.yaml", """
                openapi: 3.2.0
                paths:
                  /orders:
                    post: {requestBody: {content: {application/json: {$ref: '#/components/mediaTypes/Order'}}}}
                    query: {requestBody: {content: {application/json: {example: {country: NO}}}}}
                    get:
                      parameters:
                        - in: querystring
                          required: true
                          content: {application/x-www-form-urlencoded: {example: {from: 12:30}}}
                components: {mediaTypes: {Order: {examples: {first: {dataValue: {city: Köln}}}}}}
                """).draft().text();
        assertHas(text, "\n{ \"city\": \"Köln\" }", "\nQUERY /orders", "\n{ \"country\": \"NO\" }",
                "\nGET /orders?from=12%3A30");
    }

    @Test
    void aFormFollowsTheEncodingOfEachMember() throws IOException {
        String text = YAML.replace("json", "x-www-form-urlencoded").replace("example: {city: Köln}", """
                {example: {a: {b: [1, 2]}, c: [3, 4], d: [5, 6], e: {f: 7}},
                  encoding: {a: {style: deepObject}, d: {explode: false}}}""".replace("\n", ""));
        assertHas(DraftedProject.with(project, "shop.yaml", text).draft().text(),
                "\na[b][0]=1&a[b][1]=2&c=3&c=4&d=5%2C6&e=%7B%20%22f%22%3A%207%20%7D\n");
    }

    @Test
    void aListOfItselfEnds() throws IOException {
        String self = "{$ref: '#/paths/~1orders/post/requestBody/content/application~1json/schema'}";
        assertHas(body("schema: {items: " + self + "}"), "[ [ [ [] ] ] ]");
        assertHas(DraftedProject.with(project, "shop.yaml", YAML.replace("example: {city: Köln}", "schema: " + self))
                .warnings(), "cannot follow 1 reference");
    }

    @Test
    void aPatternThatBacktracksForYearsIsGivenUp() throws IOException {
        assertHas(body("schema: {minLength: 5000, pattern: '^(x|xx)+(.*){9}\\1!$'}"), "xxx");
    }

    @Test
    void schemasInOtherFilesMayReferToEachOtherInAnyWay() throws IOException {
        Files.writeString(project.resolve("parts.yaml"), IntStream.range(0, 300)
                .mapToObj(i -> "s%d: {properties: {n: {example: %d}, a: {$ref: '#/s%d'}, parent: {$ref: '#/s%d'}}}\n"
                        .formatted(i, i, (i + 1) % 300, (i + 7) % 300))
                .collect(Collectors.joining()));
        assertHas(body("schema: {properties: {b: {$ref: 'parts.yaml#/s0'}, c: {$ref: 'parts.yaml#/s299'}}}"),
                "\"b\": { \"n\": 0, \"a\": { \"n\": 1,", "\"c\": { \"n\": 299, \"a\": { \"n\": 0,");
    }

    @Test
    void aSwaggerDocumentMayKeepItsPartsInOtherFiles() throws IOException {
        Files.writeString(project.resolve("order.yaml"), "properties: {city: {type: string, example: Köln}}", UTF_16);
        Files.writeString(project.resolve("body.yaml"), "{name: order, in: body, schema: {$ref: order.yaml}}");
        String text = "swagger: 2.0\npaths: {/orders: {post: {parameters: [{$ref: body.yaml}]}}}";
        assertEquals("{ \"city\": \"Köln\" }", DraftedProject.with(project, "shop.yaml", text).firstSent().body());

        Files.writeString(project.resolve("order.yaml"), "\n\ndescription: Köln", ISO_8859_1);
        assertHas(DraftedProject.with(project, "shop.yaml", text).warnings(), "shop.yaml: order.yaml:3: the byte 0xf6");
    }

    @Test
    void aVariableThatIsNeededBeforeAnyRequestSetsItKeepsItsValue() throws IOException {
        DraftedProject drafted = DraftedProject.with(project, "shop.json", """
                {"collection": {"info": {"_postman_id": "1"}, "variable": [{"key": "key", "value": "tea"}], "item": [
                  {"request": "/orders/{{key}}", "event": [{"listen": "test",
                    "script": {"exec": "pm.environment.set('key', pm.response.json().key)"}}]}]}}""");
        assertEquals("/orders/tea", drafted.firstSent().target());
    }

    private String body(String mediaType) throws IOException {
        return DraftedProject.with(project, "shop.yaml", YAML.replace("example: {city: Köln}", mediaType)).firstSent()
                .body();
    }

    private static String textOf(String name) {
        return switch (name) {
            case "shop.yaml" -> YAML;
            case "shop.json" -> JSON;
            default -> POSTMAN;
        };
    }

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    private static void assertHas(Object text, String... parts) {
        for (String part : parts) {
            assertTrue(text.toString().contains(part), part + " is missing in " + text);
        }
    }
}
