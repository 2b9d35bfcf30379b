package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.HttpReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptReaderTest {
    private static FileClient withHandler(String script) {
        return new FileClient("POST /a\n\n> {%\n" + script.replace("SET", "client.global.set") + "\n%}\n###\n/{{x}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "SET('x', response.body.a[0][\"b\"])",
        "SET('x', response.headers.valueOf('h'));",
        "SET('x', response.headers.valuesOf('h')[0]);",
        "SET('x', response.headers.valuesOf('h').join().match(/(v\\d)/)[1]);",
        "SET('x', response.body.match(/\"id\": \"([^\"']+)/)[1])",
        "SET('x', 'v' + response.body.n)",
        "SET('x', `v${response.body?.n}`)",
        "SET('x', 'v7') // SET('x', 'no')",
        "SET('x', response.body.none || String(response.body.id) || '')",
        "SET('x', jsonPath(response.body, '$.a[0].b'))",
        "SET('y', response.body.n); SET('x', 'v' + client.global.get('y'))",
        "const body = JSON.parse(response.body)\nlet id = body.id.toString();\nSET('x', id)",
        "client.test('a (', function() { client.assert(/['(]/.test(a), '}'); SET('x', response.body.id) });",
        "client.test('a', () => { client.log('a')\nSET('x', response.body.id) });",
        "if (response.status === 200) { SET('x', response.body.id) } else { SET('x', '') }",
        "if (a) SET('x', response.body.id); else if (b) SET('x', 'none')",
        "SET('unused', Math.random()); SET('x', response.body.id)"})
    void appliesAPlainSet(String script) {
        String body = "{\"a\": [{\"b\": \"v7\"}], \"n\": 7, \"id\": \"v7\"}";
        assertEquals("/v7", withHandler(script).reply(0, new HttpReply(200, body, Map.of("H", "v7"))).sent(1).target());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "SET('x', response.body.n + 1)",
        "SET('x', response.body.n * 2)",
        "SET('x', response.body.id.trim())",
        "SET('x', response.body.match(/(a)/)[2])",
        "SET('x', response.body.match(/(a)/g)[1])",
        "SET('x', response.body.a ? 1 : 2)",
        "SET('x', `${f(1)}`)",
        "SET('x', `${response.body.a.join('\\n')}`)",
        "SET(name, 1)",
        "let n = response.body.n; n += 1; SET('x', n)",
        "let n = response.body.n - 1; SET('x', n)",
        "for (const a of b) { SET('x', response.body.id) }",
        "a.forEach(b => SET('x', 1))",
        "function f() { SET('x', 1) }",
        "client.global.headers.set('x', 'a')"})
    void rejectsAValueThatOnlyAScriptCouldCompute(String script) {
        String message = assertThrows(IllegalArgumentException.class, () -> withHandler(script)).getMessage();
        assertTrue(message.startsWith("shop.http:4: "), message);
    }

    @Test
    void bindsAGlobalToTheLatestSetterBeforeItInTheFile() {
        FileClient client = new FileClient("""
                POST /login/ann
                > {% client.global.set("token", response.body) %}
                ###
                GET /a/{{token}}
                ###
                POST /login/bob
                > {% client.global.set("token", response.body) %}
                ###
                GET /b/{{token}}
                """);
        assertEquals(List.of("POST /login/bob"), client.request(3).needs());
        assertEquals(new Resolution.Missing("token"), client.resolve(3, 0));
        assertEquals("/b/ann", client.reply(0, "ann").sent(3).target());
        assertEquals("/b/bob", client.reply(2, "\"bob\"").sent(3).target());
        assertEquals("/a/ann", client.sent(1).target());
    }

    @Test
    void namesACaptureThatIsPartOfAPath() {
        FileClient client = withHandler("SET('x', 'orders/' + response.body.id)");
        assertEquals("GET /orders/{{x}}", client.request(1).label());
    }

    @Test
    void rejectsAGlobalThatOnlyALaterRequestSets() {
        String text = "GET /{{x}}\n###\nPOST /a\n> {% client.global.set('x', response.body) %}";
        assertEquals("shop.http:1: the variable 'x' is used before the request in line 3 sets it; put the requests in"
                + " the order in which they run",
                assertThrows(IllegalArgumentException.class, () -> new FileClient(text)).getMessage());
    }

    @Test
    void drawsARequestVariableOnceForEachSendingAndAGlobalOnce() {
        FileClient client = new FileClient("""
                < {%
                    request.variables.set("id", $random.uuid)
                    client.global.set("user", "u" + $random.integer(1, 1000000))
                %}
                PUT /{{id}}/{{id}}/{{user}}
                ###
                GET /{{user}}
                """);
        List<String> values = client.sent(0).uniqueValues();
        assertEquals(values.get(0), values.get(1));
        assertEquals("/u" + values.get(2), client.sent(1).target());
        assertNotEquals(client.resolve(0, 0), client.resolve(0, 1));
    }
}
