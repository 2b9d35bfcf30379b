package dev.heddle.requests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.httpfile.HttpFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Projects whose files try to make a search read the machine, or to write their own syntax into a draft. */
class HostileInputsTest {
    private static final String SECRET = "hunter2";

    @TempDir
    private Path outside;
    private Path project;

    @BeforeEach
    void createTheProject() throws IOException {
        project = Files.createDirectory(outside.resolve("project"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1\n\n###\nPOST /added", "1\r###\rPOST /added", "\n\n< /etc/passwd", "\n@added = 1",
        "\n\n> {% client.global.set(\"added\", 1) %}", "{{$processEnv PATH}}", "{{$processEnv PATH{{$randomBoolean}}}}",
        "{{%$env.PATH}}", "\"]); client.global.set(\"added\", 1); //", "\u001b[2J\u0085\u2028", "@added = 1"})
    void noStringOfADocumentBecomesSyntax(String text) throws IOException {
        String quoted = DataTree.of(text).toJson();
        for (String template : List.of("""
                {"info": {"_postman_id": "1"}, "variable": [{"key": "v", "value": V1}], "item": [
                  {"request": "/first"},
                  {"name": V2, "request": {"method": M3, "url": U4, "header": [{"key": K5, "value": V6}],
                    "body": {"mode": "raw", "raw": V7}, "auth": {"type": "bearer", "bearer": {"token": V8}}}}]}""", """
                {"openapi": "3.0.3", "servers": [{"url": U1}], "paths": {"/first": {"get": {}}, U2: {"post": {
                  "summary": V3, "parameters": [{"in": "header", "required": true, "name": K4, "example": V5}],
                  "requestBody": {"content": {"text/plain": {"example": V6}}}}, "put": {
                  "requestBody": {"content": {"application/json": {"example": {K7: V8}}}}}}}}""")) {
            for (int place = 1; place <= 8; place++) {
                String document = template.replaceAll("[VMUK]" + place, "HERE").replaceAll("V\\d", "\"a{{v}}\"")
                        .replaceAll("M\\d", "\"POST\"").replaceAll("U\\d", "\"/notes\"").replaceAll("K\\d", "\"X\"");
                write("api.json", document.replace("HERE", quoted));
                assertIsData(draft());
            }
        }
    }

    private static void assertIsData(String draft) {
        HttpFile file = HttpFile.parse("draft", draft);
        assertFalse(file.secrets().stream().anyMatch(secret -> secret.contains("/bin")), draft);
        for (String line : draft.split("\n", -1)) {
            assertFalse(line.matches("(?s)(POST /added|[<>] |@added|(?!#).*\\{\\{%?\\$(process)?[eE]nv).*"), draft);
            assertFalse(line.chars().anyMatch(Character::isISOControl), draft);
        }
    }

    @Test
    void anExampleKeepsItsBraces() throws IOException {
        write("api.yaml", """
                openapi: 3.0.3
                paths:
                  /mails: {post: {requestBody: {content: {application/json: {example: {text: 'Hi {{name}}'}}}}}}""");
        assertTrue(draft().contains("{ \"text\": \"Hi {\\u007bname}}\" }"), draft());
    }

    @Test
    void noLinkOutOfTheProjectIsFollowed() throws IOException {
        write("a.http", "POST /notes/{{a}}\n\n< body.json\n\n###\nGET /notes/{{a}}\n");
        write("b.http", "GET /notes\n");
        link("body.json", SECRET);
        link("c.http", "GET /" + SECRET);
        link("http-client.env.json", "{\"dev\": {\"a\": \"" + SECRET + "\"}}");

        assertFalse(draft().contains(SECRET), draft());
    }

    @Test
    void noReferenceLeavesTheProject() throws IOException {
        Path file = link("part.conf", "{\"a\": {\"example\": \"" + SECRET + "\"}}");
        for (String reference : List.of("part.conf", "../part.conf", file.toString())) {
            write("api.yaml", """
                    openapi: 3.0.3
                    paths: {/a: {post: {requestBody: {content: {text/plain: {$ref: '%s#/a'}}}}}}"""
                    .formatted(reference));
            assertFalse(draft().contains(SECRET), draft());
        }
    }

    @Test
    void aYamlBombIsBadInput() throws IOException {
        StringBuilder bomb = new StringBuilder("openapi: 3.0.3\na0: &a0 [x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        for (String text : List.of(bomb.toString(), bomb + "? *a39\n: key", "openapi: 3.0.3\na: &a [*a]")) {
            write("application.yaml", text);
            String message = assertThrows(OversizedSourceException.class, this::draft).getMessage();
            assertTrue(message.contains("too much data"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{type: array, minItems: 2000000000, items: {type: boolean}}",
        "{required: [a, b, c, d, e, f], properties: {a: SELF, b: SELF, c: SELF, d: SELF, e: SELF, f: SELF}}",
        "{allOf: [SELF, SELF, SELF, SELF, SELF, SELF, SELF, SELF]}"})
    void aDocumentWhoseSchemaExplodesIsSkipped(String schema) throws IOException {
        write("api.yaml", """
                openapi: 3.0.3
                paths: {/a: {post: {requestBody: {content: {application/json: {schema: SELF}}}}}}
                components: {schemas: {A: %s}}""".formatted(schema)
                .replace("SELF", "{$ref: '#/components/schemas/A'}"));
        RequestSearch search = FakeService.search(project);
        search.find();
        List<String> warnings = search.takeWarnings();
        assertTrue(warnings.get(0).contains("too much data"), warnings.toString());
    }

    private String draft() throws IOException {
        return ((NewFile) FakeService.search(project).find()).draft().text();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(project.resolve(name), text);
    }

    /** Creates a file outside of the project, and a link to it with the same name. Returns the file. */
    private Path link(String name, String text) throws IOException {
        Path file = Files.writeString(outside.resolve(name), text);
        Files.createSymbolicLink(project.resolve(name), file);
        return file;
    }
}
