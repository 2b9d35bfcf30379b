package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentFilesTest {
    @TempDir
    Path directory;

    @BeforeEach
    void markTheProjectRoot() throws IOException {
        Files.createDirectories(directory.resolve("project/.git"));
    }

    private Path write(String path, String text) throws IOException {
        Path file = directory.resolve("project").resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private HttpFile load(String text, Optional<String> environment) throws IOException {
        return HttpFile.load(write("http/shop.http", text).toString(), getClass().getClassLoader(), environment);
    }

    private String target(String text) throws IOException {
        return new FileClient(load(text, Optional.empty())).sent(0).target();
    }

    private void assertRejected(String text, Optional<String> environment, String part) {
        String message = assertThrows(IllegalArgumentException.class, () -> load(text, environment)).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void readsOnlyFilesWhoseRealPathIsInTheProject() throws IOException {
        Path secret = write("../secret", "a=1");
        Path http = write("body", "inside").resolveSibling("http");
        load("POST /a\n\n< ../body", Optional.empty());
        for (String link : List.of("link", "link.js", ".env", "link.http")) {
            Files.createSymbolicLink(http.resolve(link), secret);
        }
        for (String include : List.of("< " + secret, "< ../../secret", "<@ link", "> link.js", "< /absent")) {
            assertRejected("POST /a\n\n" + include, Optional.empty(), "is outside the project");
        }
        assertRejected("GET /{{$dotenv a}}", Optional.empty(), "no .env file defines");
        String message = assertThrows(IllegalArgumentException.class,
                () -> HttpFile.load(http + "/link.http", getClass().getClassLoader(), Optional.empty())).getMessage();
        assertTrue(message.contains("a link leads out of the project"), message);
    }

    @Test
    void rejectsVariablesThatExplode() {
        StringBuilder text = new StringBuilder("@v0 = a\n");
        for (int i = 1; i < 40; i++) {
            text.append("@v%d = {{v%d}}{{v%d}}\n".formatted(i, i - 1, i - 1));
        }
        assertRejected(text + "GET /{{v39}}", Optional.empty(), "too much text");
    }

    @Test
    void mergesTheFilesUpToTheProjectRoot() throws IOException {
        write("../http-client.env.json", "{\"dev\": {\"outside\": 1}}");
        write("http-client.env.json", """
                {"$shared": {"a": 1, "b": 1}, "dev": {"b": 2, "c": 2, "d": {"e": [4]}}, "prod": {"b": 9, "c": 9}}""");
        write("http/http-client.private.env.json", "{\"dev\": {\"c\": 3}}");
        assertEquals("/1234", target("/{{a}}{{b}}{{c}}{{d.e[0]}}"));
        assertEquals("GET /199", load("/{{a}}{{b}}{{c}}", Optional.of("prod")).requests().get(0).label());
        assertRejected("/{{outside}}", Optional.empty(), "undefined variable 'outside'");
    }

    @Test
    void readsSettingsWithComments() throws IOException {
        write(".vscode/settings.json", """
                { // the editor's settings
                  "rest-client.environmentVariables": {
                    "$shared": {"base": "http://n1/v1"}, /* only one */
                    "mine": {"base": "{{$shared base}}/a",},
                  },
                }""");
        assertEquals("/v1/a/b", target("GET {{base}}/b"));
    }

    @Test
    void asksForAnEnvironmentOnlyIfOneIsNeeded() throws IOException {
        write("http-client.env.json", "{\"$shared\": {\"s\": 0}, \"red\": {\"a\": 1}, \"blue\": {\"a\": 2}}");
        assertEquals("/0", target("/{{s}}"));
        assertRejected("/{{a}}", Optional.empty(), "1: the variable 'a' depends on the environment; name one of blue");
        assertRejected("/", Optional.of("green"), "unknown environment 'green'; use one of blue, red");
    }

    @Test
    void reportsAMalformedFileOnlyIfAVariableIsNeeded() throws IOException {
        write("http-client.env.json", "{");
        assertEquals("/", target("/"));
        assertRejected("/{{a}}", Optional.empty(), "'../http-client.env.json' is not a JSON object");
    }

    @Test
    void privateValuesAreSecretsUnlessTheyAreAddressesOrShort() throws IOException {
        write("http-client.private.env.json", """
                {"dev": {"base": "http://n1:81/api", "tenant": "acme-corp", "id": 1}}""");
        write(".env", "# keys\nexport PIN='a b#c' # quoted\n");
        HttpFile file = load("POST {{base}}/{{tenant}}/{{id}}\n\n{{$dotenv PIN}}", Optional.empty());
        assertEquals(List.of("acme-corp", "a b#c"), file.secrets());
        assertEquals("POST /api/{{tenant}}/1", file.requests().get(0).label());
        assertEquals(81, file.requests().get(0).port());
    }

    @Test
    void includesBodiesAndScripts() throws IOException {
        write("http/body.txt", "{{a}} {{b}}");
        write("http/capture.js", "client.global.set('id', response.body.id);");
        FileClient client = new FileClient(
                load("@a = 1\nPOST /a\n\n< ./body.txt\n\n> capture.js\n###\nGET /{{id}}", Optional.empty()));
        assertEquals("1 {{b}}", client.sent(0).body());
        assertEquals("/7", client.reply(0, "{\"id\": 7}").sent(1).target());
        assertRejected("@a = 1\nPOST /a\n\n<@ body.txt", Optional.empty(), "shop.http:4: undefined variable 'b'");
    }

    @Test
    void anIncludedBodyIsSentAsItsFileHasIt() throws IOException {
        String body = "\uFEFFname;city\0\r\n";
        Path file = write("http/body.csv", body);
        assertEquals(body, new FileClient(load("POST /a\n\n< body.csv", Optional.empty())).sent(0).body());

        Files.writeString(file, "name", StandardCharsets.UTF_16);
        assertRejected("POST /a\n\n< body.csv", Optional.empty(), "body.csv:1: the byte 0xfe is not valid UTF-8");
    }

    @Test
    void readsResourcesInDirectoriesAndArchives() throws IOException {
        Path classes = directory.resolve("project/classes");
        Path jar = directory.resolve("shop.jar");
        writeResources(classes);
        try (FileSystem archive = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            writeResources(archive.getPath("/"));
        }
        for (Path entry : List.of(classes, jar)) {
            try (URLClassLoader loader = new URLClassLoader(new URL[] {entry.toUri().toURL()}, null)) {
                HttpFile file = HttpFile.load("classpath:/http/shop.http", loader, Optional.empty());
                assertEquals("GET /1", file.requests().get(0).label());
                assertThrows(IllegalArgumentException.class, () -> HttpFile.load("no.http", loader, Optional.empty()));
            }
        }
    }

    private static void writeResources(Path root) throws IOException {
        Path http = Files.createDirectories(root.resolve("http"));
        Files.writeString(http.resolve("shop.http"), "GET /{{a}}");
        Files.writeString(http.resolve("http-client.env.json"), "{\"dev\": {\"a\": 1}}");
    }

    @Test
    void invalidBytesAreRefusedWithTheirFileAndLine() throws IOException {
        for (String name : List.of(".env", "body.txt", "http-client.env.json")) {
            write("http/.env", "A=1\n");
            write("http/body.txt", "");
            Files.writeString(write("http/" + name, ""), "\nKöln\n", StandardCharsets.ISO_8859_1);
            assertRejected("POST /{{$dotenv A}}\n\n< body.txt\n{{b}}", Optional.empty(),
                    name + ":2: the byte 0xf6 is not valid UTF-8");
        }
    }

    @Test
    void aCommentIsNotTheValueOfAnEmptyVariable() throws IOException {
        write("http/.env", "A= # none\nB=#1\n");
        assertEquals("/x%231", target("@b = {{$dotenv B}}\nGET /{{$dotenv A}}x{{%b}}"));
    }

    @Test
    void variablesMayBeNestedUpToALimit() throws IOException {
        String chain = IntStream.range(0, 5000).mapToObj(i -> "@v" + (i + 1) + " = {{v" + i + "}}\n")
                .collect(Collectors.joining("", "@v0 = a\n", ""));
        assertEquals("/a", target(chain + "GET /{{v198}}"));
        assertRejected(chain + "GET /{{v5000}}", Optional.empty(), ":5002: the variables of this request are nested");
    }

    @Test
    void anExpressionThatIsTooDeepOrTooLargeCountsAsComputed() {
        String deep = "var a = " + "(".repeat(20_000) + "'x'" + ")".repeat(20_000) + ";";
        String large = "var a = 'x';" + "var a = '' + a + a;".repeat(60);
        for (String script : List.of(deep, large)) {
            assertRejected("< {% " + script + " request.variables.set('b', a); %}\nGET /{{b}}", Optional.empty(),
                    "a value that a script computes");
        }
    }

    @Test
    void aLongUrlWithManyVariablesIsRead() throws IOException {
        assertEquals("/a?" + "b=1&".repeat(20_000), target("@a = 1\nGET /a?" + "b={{a}}&".repeat(20_000)));
    }
}
