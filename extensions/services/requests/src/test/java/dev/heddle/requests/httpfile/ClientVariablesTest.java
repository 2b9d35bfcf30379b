package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.HttpReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientVariablesTest {
    private static final String WALLETS = """
            # @name login
            POST /login
            ###
            @id = {{wallet.response.body.id}}
            // @name=wallet
            POST /wallets
            Authorization: Bearer {{login.response.body.token}}
            ###
            GET /wallets/{{id}}?access_token={{login.response.body.token}}
            """;

    @Test
    void knowsWhichRequestsSupplyValuesAndCredentials() {
        FileClient client = new FileClient(WALLETS);
        assertEquals(List.of("POST /login"), client.request(1).logins());
        assertEquals(List.of("POST /login", "POST /wallets"), client.request(2).needs());
        assertEquals(List.of("POST /login"), client.request(2).logins());
        assertTrue(client.request(1).captures());
        assertFalse(client.request(2).captures());
    }

    @Test
    void keepsAValueThatALaterReplyDoesNotSupply() {
        FileClient client = new FileClient(WALLETS).reply(0, "{\"token\": \"t\"}");
        assertEquals(new Resolution.Missing("id"), client.resolve(2, 0));
        client.reply(1, "{\"id\": 7}").reply(1, new HttpReply(409, "{\"id\": 8}")).reply(1, "{}").reply(1, "<p>");
        assertEquals("/wallets/7?access_token=t", client.sent(2).target());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            response.body.$.a[0].b    | 12345678901
            response.body.a[-1:]['b'] | 2.5
            response.body.$.a.length  | 2
            response.body.$.c         | {"d":["x\\"",null]}
            response.headers.etag     | v1
            request.body.$.name       | ann
            request.body.*            | {"name": "ann"}
            request.headers.x-trace   | 5
            """)
    void readsARequestVariable(String path, String value) {
        FileClient client = new FileClient("""
                # @name first
                POST /a
                X-Trace: 5

                {"name": "ann"}
                ###
                POST /b

                {{first.%s}}
                """.formatted(path));
        String body = "{\"a\": [{\"b\": 12345678901}, {\"b\": 2.50}], \"c\": {\"d\": [\"x\\\"\", null]}}";
        assertEquals(value, client.reply(0, new HttpReply(200, body, Map.of("ETag", "v1"))).sent(1).body());
    }

    @Test
    void followsACapturedUrl() {
        FileClient client = new FileClient("# @name a\nPOST /a\n###\nGET {{a.response.headers.Location}}/b");
        client.reply(0, new HttpReply(201, "", Map.of("Location", "http://n1:80/a/7")));
        assertEquals("/a/7/b", client.sent(1).target());
    }

    @Test
    void usesTheLatestDefinitionOfAFileVariableOrElseALaterOne() {
        FileClient client = new FileClient("""
                @a = 1
                GET /{{a}}/{{%b}}
                ###
                @a = 2
                @b = {{a}} & c
                GET /{{ a }}
                """);
        assertEquals("/1/1%20%26%20c", client.sent(0).target());
        assertEquals("/2", client.sent(1).target());
    }

    @Test
    void drawsFileVariablesOnceAndOtherValuesForEachOccurrence() {
        FileClient client = new FileClient("""
                @user = u{{$uuid}}
                GET /{{user}}/{{$uuid}}/{{$uuid}}
                ###
                GET /{{user}}
                """);
        List<String> values = client.sent(0).uniqueValues();
        List<String> others = ((ResolvedRequest) client.resolve(0, 1)).uniqueValues();
        assertEquals("/u" + String.join("/", values), client.sent(0).target());
        assertEquals(3, values.stream().distinct().count());
        assertEquals(values.get(0), others.get(0));
        assertNotEquals(values.get(1), others.get(1));
        assertEquals(values.subList(0, 1), client.sent(1).uniqueValues());
        assertTrue(client.request(0).hasUniqueValues());
        assertFalse(client.request(1).hasUniqueValues());
    }

    @Test
    void aTimeInAFileVariableDoesNotAdvance() {
        FileClient client = new FileClient("@day = {{$datetime 'YYYY-MM-DD' 1 d}}\nGET /{{day}}");
        assertEquals("/2026-01-02", client.sent(0).target());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $guid                           | \\w{8}-\\w{4}-4\\w{3}-[89ab]\\w{3}-\\w{12}
            $randomInt                      | \\d{1,3}
            $randomInt -5 -4                | -5
            $random.integer(7, 8)           | 7
            $random.float(1, 2)             | 1\\.\\d+
            $random.alphabetic(5)           | [a-zA-Z]{5}
            $random.hexadecimal(3)          | [0-9a-f]{3}
            $random.email                   | [a-z]+@example.com
            $random.name.firstName          | [a-z]+
            $timestamp -30 s                | 1772360400
            $isoTimestamp                   | 2026-03-01T10:20:30.000Z
            $datetime rfc1123 1 M           | Wed, 01 Apr 2026 10:20:30 GMT
            $localDatetime "D.M.YY [at] HH" | 1.3.26 at 10
            """)
    void drawsADynamicValue(String variable, String pattern) {
        String body = new FileClient("POST /\n\n{{" + variable + "}}").sent(0).body();
        assertTrue(body.matches(pattern), body);
    }
}
