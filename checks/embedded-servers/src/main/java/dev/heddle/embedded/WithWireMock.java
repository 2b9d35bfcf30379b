package dev.heddle.embedded;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.stubFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.verify;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.junit5.WireMockRuntimeInfo;
import com.github.tomakehurst.wiremock.junit5.WireMockTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** WireMock tests that must pass. */
@WireMockTest
class WithWireMock {
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void stubAndVerification(WireMockRuntimeInfo server) throws Exception {
        stubFor(get("/price").willReturn(ok("3")));
        assertEquals("3", price(server.getHttpBaseUrl()));
        verify(1, getRequestedFor(urlEqualTo("/price")));
    }

    @Test
    void delay(WireMockRuntimeInfo server) {
        stubFor(get("/price").willReturn(ok().withFixedDelay(20_000)));
        assertThrows(HttpTimeoutException.class, () -> price(server.getHttpBaseUrl()));
    }

    @Test
    void faults(WireMockRuntimeInfo server) {
        for (Fault fault : Fault.values()) {
            stubFor(get("/price").willReturn(ok().withFault(fault)));
            IOException thrown = assertThrows(IOException.class, () -> price(server.getHttpBaseUrl()));
            assertFalse(thrown instanceof HttpTimeoutException, fault.name());
        }
    }

    @Test
    void adminApiAndTemplate() throws Exception {
        WireMockServer server = new WireMockServer(options().dynamicPort().globalTemplating(true));
        server.start();
        try {
            new WireMock(server.port()).register(get("/price").willReturn(ok("{{request.path}}")));
            assertEquals("/price", price(server.baseUrl()));
        } finally {
            server.stop();
        }
    }

    private String price(String baseUrl) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(baseUrl + "/price")).timeout(Duration.ofSeconds(10));
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
