package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpFileSyntaxTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a                                     | GET  | ''        | 0    | /a
            post https://n1/a?b=c HTTP/1.1         | POST | n1        | 0    | /a?b=c
            localhost:8080                         | GET  | localhost | 8080 | /
            GET example.com?q=1#top                | GET  | example.com | 0  | /?q=1
            PUT http://[::1]:81/a b/é?x=5%&y=%20   | PUT  | [::1]     | 81   | /a%20b/%C3%A9?x=5%25&y=%20
            GET /users/ann@example.com # a comment | GET  | ''        | 0    | /users/ann@example.com
            GET /a~Host: n2:9000                   | GET  | n2        | 9000 | /a
            GET http://n1~  /a~  ?b=1~#&x~&c=2     | GET  | n1        | 0    | /a?b=1&c=2
            GET /a?~    b = 1 &~    c=2 HTTP/2     | GET  | ''        | 0    | /a?b=1&c=2
            """)
    void readsARequestLine(String text, String method, String host, int port, String target) {
        FileClient client = new FileClient(text.replace('~', '\n'));
        FileRequest request = client.request(0);
        assertEquals(List.of(method, host, port), List.of(request.method(), request.host(), request.port()));
        assertEquals(new ResolvedRequest(method, target, Map.of(), "", List.of()), client.sent(0));
    }

    @Test
    void aRequestHasTheTitleOfItsSeparator() {
        FileClient client = new FileClient("### Create an order ###\nPOST /orders\n\n###\nGET /orders\n");
        assertEquals("Create an order", client.request(0).title());
        assertEquals("", client.request(1).title());
    }

    @Test
    void skipsCommentsDirectivesAndSavedResponses() {
        FileClient client = new FileClient("""
                ### Create an order
                // @no-log
                # @timeout 5
                POST /orders
                Accept: text/plain
                # Accept: text/html
                accept: application/json
                Content-Length: 3

                {

                  // a comment
                  "item": 1
                }

                >> order.json
                <> 2024-01-01.200.json

                ###
                ### List them
                GET /orders
                """.replace("\n", "\r\n"));
        assertEquals(List.of("POST /orders", "GET /orders"), client.labels());
        assertEquals(4, client.request(0).line());
        assertEquals(Map.of("Accept", "text/plain, application/json"), client.sent(0).headers());
        assertEquals("{\n\n  \"item\": 1\n}", client.sent(0).body());
    }

    @Test
    void formatsFormsAndMultipartBodies() {
        FileClient client = new FileClient("""
                @form = application/x-www-form-urlencoded
                POST /a
                Content-Type: {{form}}

                name = Ann Lee &
                age=3
                &x=%26
                ###
                POST /b
                Content-Type: multipart/form-data; boundary=B

                --B
                Content-Disposition: form-data; name="a"

                text
                --B--
                """);
        assertEquals("name=Ann%20Lee&age=3&x=%26", client.sent(0).body());
        assertEquals("--B\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\ntext\r\n--B--\r\n",
                client.sent(1).body());
    }

    @ParameterizedTest
    @CsvSource({"GET /~Authorization: Basic ann pw", "GET /~Authorization: Basic ann:pw", "GET http://ann:pw@n1/",
        "GET /~Authorization: Basic YW5uOnB3"})
    void encodesBasicAuthentication(String text) {
        assertEquals(Map.of("Authorization", "Basic YW5uOnB3"),
                new FileClient(text.replace('~', '\n')).sent(0).headers());
    }

    @Test
    void labelsAreUniqueAndShowOnlyConstantsThatAreNoSecrets() {
        FileClient client = new FileClient("""
                @base = http://localhost:8080/api
                @user = u{{$randomInt}}
                @password = hunter2
                @wallet = {{base}}/wallets/{{create.response.body.$.id}}
                # @name create
                POST {{base}}/wallets
                ###
                POST {{base}}/wallets
                ###
                PUT {{wallet}}/{{user}}/25?n={{$randomInt 1 9}}
                ###
                GET {{base}}/check/{{password}}?api_key=0123456789
                ###
                GET {{create.response.headers.Location}}/owner
                ###
                GET /me?token={{create.response.body.token}}&page=1
                """);
        assertEquals(List.of("POST /api/wallets", "POST /api/wallets #2",
                "PUT /api/wallets/{{create.id}}/{{user}}/25?n={{$randomInt}}",
                "GET /api/check/{{password}}?api_key=MASKED", "GET {{create.Location}}/owner",
                "GET /me?token=MASKED&page=1"), client.labels());
        assertEquals("PUT /api/wallets/*/*/*", client.request(2).kind());
        assertEquals("localhost", client.request(2).host());
        assertEquals("GET /*/owner", client.request(4).kind());
        assertEquals("", client.request(4).host());
    }

    @Test
    void findsLiteralSecrets() {
        HttpFile file = HttpFile.parse("shop.http", """
                @password = pw
                GET /a?sessionId=1
                Authorization: Bearer abc
                X-Api-Key: key1
                Cookie: lang=en; JSESSIONID=0123456789
                X-Author: Ann Lee-Smith
                Idempotency-Key: 9876543210
                ###
                GET /b
                Authorization: Basic ann {{password}}
                """);
        assertEquals(List.of("pw", "abc", "key1", "0123456789", "YW5uOnB3"), file.secrets());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `# nothing`                                | 1: the file has no requests
            Create an order~POST /a                    | 1: expected a request, but found 'Create an order'
            POST /a~{"a": 1}                           | 2: expected a header
            GET /a~~GET /b                             | 3: a second request starts without a separator
            GET /a~X: {{b}}                            | 2: undefined variable 'b'
            @a = {{b}}~@b = {{a}}~GET /{{a}}           | 2: the variable 'a' refers to itself
            GET /{{a.response.body.id}}                | 1: unknown request 'a'
            GET /{{a.response.body.id}}~###~#@name a~/ | 1: this request needs the reply to 'a' (line 4)
            `#@name a~/~###~/{{a.response.body.$..b}}` | 4: unsupported path '$..b'
            WEBSOCKET ws://n1/a                        | 1: WebSocket, gRPC and GraphQL requests are unsupported
            GRAPHQL http://n1/a                        | 1: WebSocket, gRPC and GraphQL requests are unsupported
            GET /a~X: {{$auth.token("a")}}             | 2: tokens from an outside issuer are unsupported
            GET /a~X: {{$aadToken}}                    | 2: tokens from an outside issuer are unsupported
            GET /a~Authorization: Digest ann pw        | 2: Digest and AWS authentication are unsupported
            GET /{{$nothing}}                          | 1: unknown dynamic variable '$nothing'
            GET /{{$randomInt 5 5}}                    | 1: empty range
            GET /{{$timestamp 1 week}}                 | 1: invalid offset
            GET /{{$processEnv HEDDLE_NEVER_SET}}      | 1: the environment variable HEDDLE_NEVER_SET is not set
            import other.http                          | 1: 'run' and 'import' are unsupported
            POST /a~~< a.json                          | 3: cannot find the file 'a.json'
            GET /a~~> {%~###~GET /b                    | 3: the script has no end
            """)
    void reportsAProblemWithItsLineAndAFix(String text, String problem) {
        String message = assertThrows(IllegalArgumentException.class,
                () -> HttpFile.parse("shop.http", text.replace('~', '\n'))).getMessage();
        assertTrue(message.startsWith("shop.http:" + problem) && message.contains("; "), message);
    }
}
