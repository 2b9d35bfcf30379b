package dev.heddle.requests;

import static dev.heddle.requests.FakeService.search;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.api.HttpReply;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.httpfile.ClientVariables;
import dev.heddle.requests.httpfile.FileRequest;
import dev.heddle.requests.httpfile.HttpFile;
import dev.heddle.requests.httpfile.ResolvedRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A draft passes on the CSRF token that the service hands out. */
class CsrfTokenTest {
    private static final SeenReply EMPTY = new SeenReply("", Map.of());

    @TempDir
    private Path project;

    @BeforeEach
    void writeRequests() throws IOException {
        Files.writeString(project.resolve("a.http"), "POST /notes\n");
        Files.writeString(project.resolve("b.http"), "GET /notes\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <input name="csrfToken" value="t1"/>       |              |                    | play-server | Csrf-Token
            <meta content='t1' name='_csrf'>           |              |                    | none        | X-CSRF-TOKEN
            {"headerName": "X-My-Csrf", "token": "t1"} |              |                    | none        | X-My-Csrf
            {"data": {"csrf_token": "t1"}}             |              |                    | none        | X-CSRF-TOKEN
            ``                                         | X-Csrf-Token | t1                 | none        | X-Csrf-Token
            ``                                         | Set-Cookie   | XSRF-TOKEN=t1; a=b | none        | X-XSRF-TOKEN
            """)
    void aReadFetchesTheToken(String body, String header, String value, String library, String expected)
            throws IOException {
        SeenReply read = new SeenReply(body, header == null ? Map.of() : Map.of(header, value));
        RequestDraft draft = corrected(List.of(EMPTY, read), Map.of(1, read), library);

        assertEquals(List.of("GET /notes {}", "POST /notes {" + expected + "=t1}", "GET /notes {}"),
                send(draft, read, EMPTY, EMPTY));
        assertEquals(draft, search(project).corrected(draft, List.of(read, EMPTY, read), Map.of(0, read, 2, read)));
    }

    @Test
    void aRefusalMayHaveSetTheCookie() throws IOException {
        RequestDraft draft = corrected(List.of(cookie("t0"), EMPTY), Map.of(1, EMPTY), "none");
        assertEquals("POST /notes {X-XSRF-TOKEN=t1}", send(draft, cookie("t1"), EMPTY, EMPTY).get(1));
    }

    @Test
    void aLoginMayChangeTheToken() throws IOException {
        Files.writeString(project.resolve("a.http"), "POST /login\n\n###\nPOST /notes\n");
        RequestDraft draft = corrected(List.of(cookie("t0"), EMPTY, EMPTY), Map.of(2, EMPTY), "none");

        assertEquals(List.of("GET /notes {}", "POST /login {X-XSRF-TOKEN=t1}", "GET /notes {}",
                "POST /notes {X-XSRF-TOKEN=t2}", "GET /notes {X-XSRF-TOKEN=t2}"),
                send(draft, cookie("t1"), EMPTY, cookie("t2"), EMPTY, EMPTY));
        assertEquals("POST /notes {X-XSRF-TOKEN=t1}", send(draft, cookie("t1"), EMPTY, EMPTY, EMPTY, EMPTY).get(3));
    }

    private static SeenReply cookie(String token) {
        return new SeenReply("", Map.of("Set-Cookie", "SESSION=s\nXSRF-TOKEN=" + token));
    }

    private RequestDraft corrected(List<SeenReply> replies, Map<Integer, SeenReply> successes, String library)
            throws IOException {
        RequestSearch search = search(project, library);
        return search.corrected(((NewFile) search.find()).draft(), replies, successes);
    }

    /** Returns each request with its headers, as it is sent if the service gives these replies. */
    private static List<String> send(RequestDraft draft, SeenReply... replies) {
        HttpFile file = HttpFile.parse("requests.http", draft.text());
        ClientVariables variables = ClientVariables.of(file, 1, Instant.EPOCH);
        List<String> lines = new ArrayList<>();
        for (FileRequest request : file.requests()) {
            ResolvedRequest sent = (ResolvedRequest) variables.resolve(request, 0, Instant.EPOCH);
            SeenReply reply = replies[lines.size()];
            variables = variables.after(request, sent, new HttpReply(200, reply.body(), reply.headers()));
            lines.add(sent.method() + " " + sent.target() + " " + sent.headers());
        }
        return lines;
    }
}
