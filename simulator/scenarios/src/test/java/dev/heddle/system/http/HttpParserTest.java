package dev.heddle.system.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpParserTest {
    private final HttpParser parser = new HttpParser(false);

    private HttpMessage after(String bytes) {
        parser.add(bytes.getBytes(ISO_8859_1));
        return parser.next();
    }

    private static String body(HttpMessage message) {
        return new String(message.body(), ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nhello",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x=1\r\nhe\r\n3\r\nllo\r\n0\r\nTrailer: 1\r\n\r\n",
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello",
        "POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nhello"})
    void aMessageMayBeSplitAtAnyByte(String message) {
        for (int cut = 0; cut < message.length(); cut++) {
            assertNull(after(message.substring(0, cut)), message.substring(0, cut));
            assertEquals("hello", body(after(message.substring(cut))));
        }
    }

    @Test
    void aResponseWithoutALengthEndsWithTheConnection() {
        assertNull(after("HTTP/1.0 200 OK\r\n\r\nhello"));
        parser.end();
        assertEquals("hello", body(parser.next()));
    }

    @Test
    void aResponseThatIsCutOffStaysIncomplete() {
        assertNull(after("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhell"));
        parser.end();
        assertNull(parser.next());
    }

    @Test
    void pipelinedRequestsComeOneByOne() {
        assertEquals("", body(after("GET / HTTP/1.1\r\n\r\nPUT / HTTP/1.1\r\nContent-Length: 1\r\n\r\nx")));
        assertEquals("x", body(parser.next()));
        assertNull(parser.next());
    }
}
