package dev.heddle.akka.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "POST /seats/7 {\"customer\": 1}; 0; application/json",
        "POST :8080/seats [1, 2]; 8080; application/json",
        "POST /seats/7 ann; 0; text/plain"
    })
    void contentTypeIsInferredFromTheBody(String text, int port, String type) {
        HttpCommand command = HttpCommand.parse(text);
        assertEquals(port, command.port());
        assertEquals(type, command.request().entity().getContentType().mediaType().toString());
    }
}
