package dev.heddle.requests;

import static dev.heddle.requests.FakeService.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.RequestSearch.UsableFile;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.httpfile.HttpFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestSearchTest {
    private static final Path PROJECTS = Path.of("src/test/resources/projects");
    private static final String CONTROLLER = """
            @RestController @RequestMapping("/api/notes") class Notes {
                @PostMapping void add() {}
                @GetMapping void all() {}
            }""";

    @TempDir
    private Path project;

    /** Each directory is a project, and the file beside it has the requests that are expected. */
    @ParameterizedTest
    @ValueSource(strings = {"postman", "postman1", "openapi", "swagger", "joined"})
    void aProjectsRequestsAreConverted(String name) throws IOException {
        String text = draft(PROJECTS.resolve(name)).text();
        assertEquals(Files.readString(PROJECTS.resolve(name + ".expected")), text);
        HttpFile.parse(name, text);
    }

    @Test
    void aFileThatWorksIsUsedAsItIs() throws IOException {
        write("src/test/api.http", "POST /notes\n\n{}\n\n###\nGET /notes\n");
        assertEquals(new UsableFile(Path.of("src/test/api.http")), search(project).find());
    }

    @Test
    void aFileWithAnIdOfItsAuthorIsCopied() throws IOException {
        write("api.http", "POST /notes\n\n{}\n\n###\nGET /notes/17\n");
        assertHas(draft(project).text(), "GET /notes/{{noteId}}");
    }

    @Test
    void theRoutesShowThePrefixThatACollectionLeavesOpen() throws IOException {
        write("src/main/java/Notes.java", CONTROLLER);
        write("a.json", collection("{{APIURL}}/notes"));
        assertHas(draft(project).text(), "@baseUrl = /api\n", "POST {{baseUrl}}/notes");
    }

    @Test
    void aPrefixThatTheRoutesLackIsRemovedOnlyBehindAGateway() throws IOException {
        write("src/main/java/Notes.java", CONTROLLER);
        write("a.json", collection("http://localhost:7070/shop/api/notes"));
        assertHas(draft(project).text(), "the Postman collection", "/shop/api/notes\n");

        write("a.json", collection("https://gateway.example/shop/api/notes"));
        assertHas(draft(project).text(), "\nPOST /api/notes\n");

        write("api.http", "POST http://localhost:7070/shop/api/notes\n");
        assertEquals(new UsableFile(Path.of("api.http")), search(project).find());
    }

    @Test
    void javalinHasItsContextPathInTheCode() throws IOException {
        write("src/main/java/App.java", """
                import io.javalin.Javalin;
                class App { void start() {
                    // config.router.contextPath = "/old";
                    Javalin.create(config -> config.router.contextPath = "/api").get("/notes", Notes::all);
                } }""");
        assertHas(((NewFile) search(project, "javalin").find()).draft().text(), "\nGET /api/notes\n");
    }

    @Test
    void anIdThatNoRequestCreatesGetsACopyOfTheCreatingRequest() throws IOException {
        write("api.http", """
                @first = 1
                POST /wallets

                {"userId": "blue", "email": "a@b.org", "number": 7, "iban": "DE02", "currencyCode": "EUR", "bankId": 4}

                ###
                POST /wallets/1/transfers

                {"destinationWalletId": 2}

                ###
                GET /wallets/{{first}}
                """);
        String text = draft(project).text();
        assertHas(text, "POST /wallets/{{walletId}}/transfers", "{\"destinationWalletId\": {{walletId2}}}",
                "GET /wallets/{{walletId}}\n", """
                        {"userId": "blue2", "email": "2a@b.org", "number": 8, "iban": "DE02", "currencyCode": "EUR", \
                        "bankId": 4}

                        > {% client.global.set("walletId2", response.body.id); %}""");
        HttpFile.parse("requests.http", text);
    }

    @Test
    void anIdWithAnotherNounComesFromTheRequestThatRepliesWithAnId() throws IOException {
        String creation = """
                    post:
                      requestBody: {content: {application/json: {schema: {properties: {ownerId: {type: string}}}}}}
                      responses: {'201': {content: {application/json: {schema: {properties: {id: {type: string}}}}}}}
                """;
        String document = """
                openapi: 3.0.3
                paths:
                  /query/task-info/{id}: {get: {}}
                  /progress/{trackingId}: {get: {}}
                  /balances/{ownerId}: {get: {}}
                  /carts/{cartId}: {put: {}, get: {}}
                  /command/add-task:
                """ + creation;
        write("api.yaml", document);
        assertHas(draft(project).text(), "set(\"taskId\", response.body.id)", "GET /query/task-info/{{taskId}}",
                "GET /progress/{{taskId}}", "GET /balances/{{ownerId}}", "GET /carts/{{cartId}}");

        write("api.yaml", document + "  /tags:\n" + creation);
        assertHas(draft(project).text(), "GET /query/task-info/{{taskId}}", "GET /progress/{{trackingId}}");
    }

    @Test
    void aSingleFileKeepsItsOrder() throws IOException {
        String requests = String.join("\n\n###\n", "POST /login", "POST /register", "# @name tea\nPOST /products",
                "DELETE /cart/{{tea.response.body.$.id}}", "POST /logout", "GET /products/{{tea.response.body.$.id}}");
        write("api.http", requests);
        assertEquals(new UsableFile(Path.of("api.http")), search(project).find());

        write("api.http", requests + "\n\n###\nPUT /products/17\n");
        assertEquals(List.of("POST /login", "POST /register", "POST /products",
                "DELETE /cart/{{tea.response.body.$.id}}", "POST /logout", "GET /products/{{tea.response.body.$.id}}",
                "PUT /products/{{productId}}"), requestLines());
    }

    @Test
    void aFileThatMustBeReorderedSaysSo() throws IOException {
        write("api.http", "GET /notes/17\n\n###\nPOST /notes\n");
        assertEquals(List.of("POST /notes", "GET /notes/{{noteId}}"), requestLines());
        assertHas(draft(project).origin(), "api.http, reordered");
    }

    @Test
    void aPostComesBeforeTheWritesBelowIt() throws IOException {
        write("api.yaml", """
                openapi: 3.0.3
                paths:
                  /teams/{id}/scores: {post: {}}
                  /teams/{teamId}: {post: {}}
                  /teams: {post: {}}
                """);
        assertEquals(List.of("POST /teams", "POST /teams/{{teamId}}", "POST /teams/{{teamId}}/scores"), requestLines());
    }

    @Test
    void aUserInAPathIsTheOneThatWasCreatedThere() throws IOException {
        write("api.yaml", """
                openapi: 3.0.3
                paths:
                  /teams: {post: USER}
                  /teams/{id}/users: {post: USER}
                  /teams/{id}/users/{username}: {put: USER, delete: {}}
                  /profiles/{username}: {get: {}}
                """.replace("USER", "{requestBody: {content: {application/json: {schema: {properties:"
                + " {username: {type: string}, password: {type: string}}}}}}}"));
        RequestDraft draft = draft(project);
        assertHas(draft.text(), "DELETE /teams/{{teamId}}/users/new{{username}}", "GET /profiles/{{username}}");
        assertEquals(List.of("POST", "PUT"), draft.active().stream()
                .filter(request -> request.message().body().contains("\"new{{username}}\""))
                .map(request -> request.message().method()).toList());
    }

    @Test
    void anUnreadableCollectionIsNamed() throws IOException {
        write("notes.postman_collection", "{\"requests\": [");
        RequestSearch search = search(project);
        search.find();
        assertHas(search.takeWarnings().toString(), "cannot read notes.postman_collection: malformed JSON at line 1");
    }

    @Test
    void idsInDifferentRequestsShareOneThingSoThatTheyCanRace() throws IOException {
        write("api.http", "POST /shows\n\n{}\n\n###\nPUT /shows/2/title\n\n{}\n\n###\nPUT /shows/7/price\n\n{}\n");
        assertHas(draft(project).text(), "PUT /shows/{{showId}}/title", "PUT /shows/{{showId}}/price");
    }

    @Test
    void aPartnersCollectionIsSkipped() throws IOException {
        write("src/main/java/Notes.java", CONTROLLER);
        write("a.json", collection("https://bank.example/charges"));
        assertHas(draft(project).text(), "\n# POST /api/notes\n", "\nGET /api/notes\n");
    }

    @Test
    void aPutCreatesAThingThatNoPostCreates() throws IOException {
        write("api.yaml", """
                openapi: 3.0.3
                paths:
                  /spaces/{space}/tables/{name}:
                    get: {}
                    delete: {}
                    put:
                      requestBody:
                        content: {application/json: {schema: {properties: {sourceName: {type: string}}}}}
                  /spaces/{name}: {delete: {}, put: {}}
                  /spaces/{space}/color/{color}: {put: {}}
                  /sources/{name}: {put: {responses: {201: {description: created}}}}
                """);
        assertEquals(List.of("PUT /spaces/{{spaceName}}", "PUT /sources/{{sourceName}}",
                "PUT /spaces/{{spaceName}}/tables/{{tableName}}", "GET /spaces/{{spaceName}}/tables/{{tableName}}",
                "PUT /spaces/{{spaceName}}/color/{{color}}", "DELETE /spaces/{{spaceName}}/tables/{{tableName}}",
                "DELETE /spaces/{{spaceName}}"), requestLines());
        assertHas(draft(project).text(), "\"sourceName\": \"{{sourceName}}\"");
    }

    @Test
    void realRepliesCorrectTheGuessedCaptures() throws IOException {
        write("api.http", "POST /notes\n\n###\nPOST /tags\n\n###\nPOST /pins\n\n###\nGET /notes/7/tags/8/pins/9\n");
        String text = draft(project).correctedBy(Map.of(0, new SeenReply("{\"data\": {\"noteId\": 1}}", Map.of()),
                1, new SeenReply("", Map.of("Location", "/1")), 2, new SeenReply("created", Map.of()))).text();
        assertHas(text, "response.body.data.noteId", "valueOf(\"Location\")", "@pinId = 9",
                "GET {{tagLocation}}/pins/{{pinId}}");
    }

    @Test
    void anIdThatOnlyAListShowsIsLookedUp() throws IOException {
        write("api.http", "POST /notes\n\n###\nPUT /notes/7\n\n###\nGET /notes\n");
        String text = draft(project).correctedBy(Map.of(0, new SeenReply("added", Map.of()),
                2, new SeenReply("{\"content\": [{\"id\": 1}]}", Map.of()))).text();
        assertHas(text,
                "GET /notes\n\n> {% client.global.set(\"noteId\", response.body.content[0].id); %}\n\n###\nPUT");
    }

    @Test
    void aKeyThatAnEditChangesIsCapturedAgain() throws IOException {
        write("api.http", "POST /notes\n\n###\nPUT /notes/{{slug}}\n\n###\nDELETE /notes/{{slug}}\n");
        SeenReply note = new SeenReply("{\"note\": {\"slug\": \"a\"}}", Map.of());
        String capture = "\n\n> {% client.global.set(\"noteId\", response.body.note.slug); %}";
        assertHas(draft(project).correctedBy(Map.of(0, note, 1, note)).text(), "PUT /notes/{{noteId}}" + capture);
    }

    @ParameterizedTest
    @ValueSource(strings = {"openapi: 3.0.3", "openapi: 3.1.0", "swagger: '2.0'"})
    void aRemoteReferenceIsNotFetched(String version) throws IOException {
        try (ServerSocket remote = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String document = version + """
                    \npaths:
                      /notes:
                        get:
                          parameters: [{$ref: 'http://127.0.0.1:%d/a.yaml#/b'}]
                    """.formatted(remote.getLocalPort());
            write("api.yaml", document);
            assertHas(draft(project).text(), "GET /notes");
            assertHas(search(project).fromServedDocument(List.of(document)).text(), "GET /notes");
            remote.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, remote::accept);
        }
    }

    private static String collection(String url) {
        return """
                {"info": {"_postman_id": "1"}, "item": [{"request": {"method": "POST", "url": "%s"}}]}"""
                .formatted(url);
    }

    private static RequestDraft draft(Path directory) throws IOException {
        return ((NewFile) search(directory).find()).draft();
    }

    private List<String> requestLines() throws IOException {
        return draft(project).text().lines().filter(line -> line.matches("[A-Z]+ /.*")).toList();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is missing in " + text));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        Files.writeString(project.resolve(name), text);
    }
}
