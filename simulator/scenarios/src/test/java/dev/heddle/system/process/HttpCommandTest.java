package dev.heddle.system.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.system.http.HttpParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "POST /seats/7 {\"customer\": 1}; 0; {}; {\"customer\": 1}",
        "POST :8080/seats [1, 2]; 8080; {}; [1, 2]",
        "PUT /seats [User: ann] [If-Match: 7] [1]; 0; {If-Match=7, User=ann}; [1]"
    })
    void commandHasAPortHeadersAndABody(String text, int port, String headers, String body) {
        HttpCommand command = HttpCommand.of(text);
        assertEquals(List.of(port, headers, body), List.of(command.port(), "" + command.headers(), command.body()));
    }

    /** In the texts, a slash stands for the end of a line. */
    @ParameterizedTest
    @ValueSource(strings = {
        "Content-Length: 5//hello",
        "transfer-encoding: chunked//2/he/3;x=y/llo/0//",
        "Transfer-Encoding: chunked//5/hello/0/Trailer: 1//"
    })
    void responseIsCompleteWithItsLastByte(String text) {
        HttpParser parser = new HttpParser(false);
        for (byte next : ("HTTP/1.1 200 OK\r\n" + text.replace("/", "\r\n")).getBytes(StandardCharsets.UTF_8)) {
            assertNull(parser.next());
            parser.add(new byte[] {next});
        }
        assertEquals("hello", parser.next().text());
    }
}
