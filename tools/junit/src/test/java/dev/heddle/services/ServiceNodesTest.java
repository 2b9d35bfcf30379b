package dev.heddle.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.Heddle;
import dev.heddle.api.ApplicationMain;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.Service;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services as nodes on the network of the application. */
@Tag("long")
class ServiceNodesTest {
    private static String get(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(1000);
        connection.setReadTimeout(1000);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static HttpService<?> answering(String url, String body) {
        return HttpService.of(url, call -> new HttpReply(200, body));
    }

    private static ProcessScenario repeating(ApplicationMain call) {
        return Scenario.processes(1, () -> {
            while (true) {
                Thread.sleep(2000);
                call.run();
            }
        });
    }

    private static void finds(String exception, ScenarioSupplier scenario) {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().seed(1).executions(30).jobs(1).fuzz(scenario)).getMessage();
        assertTrue(message.contains(exception), message);
    }

    @Test
    void aPartitionReachesAnHttpService() {
        finds("SocketTimeoutException", () -> repeating(() -> get("http://rates.example.com/"))
                .uses(answering("http://rates.example.com", "1.08")).tolerates(Fault.PARTITION));
    }

    @Test
    void servicesCanShareAHostOrAPort() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> {
            List<String> urls = List.of("http://api.a.com", "http://api.b.com", "http://api.a.com:81",
                    "http://localhost", "http://192.0.2.1", "http://n1:82");
            return repeating(() -> {
                for (String url : urls) {
                    assertEquals(url, get(url));
                }
            }).uses(urls.stream().map(url -> answering(url, url)).toArray(Service<?>[]::new));
        });
    }

    /** Hibernate drops the driver's exception in this way. */
    @Test
    void aServerStartsAgainIfAFaultHasFailedItsStart() {
        Heddle.settings().seed(1).executions(30).jobs(1).fuzz(() -> Scenario.processes(1, () -> {
            try {
                for (int i = 0; i < 5; i++) {
                    Thread.sleep(500);
                    get("http://rates.example.com/");
                }
            } catch (IOException e) {
                throw new IllegalStateException("unable to determine the dialect");
            }
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
        }).clientsSend(rng -> "GET /").uses(answering("http://rates.example.com", "1.08")).tolerates(Fault.CRASH));
    }

    @Test
    void aFailedCallReachesAServiceWithOrdinarySockets() {
        finds("Connection reset", () -> repeating(() -> {
            try (Socket socket = new Socket("counter", 7)) {
                // The same fault also cuts replies off with an orderly close.
                assertTrue(List.of(1, -1).contains(socket.getInputStream().read()));
            }
        }).uses(Service.node("counter", 7, () -> {
            try (ServerSocket server = new ServerSocket(7)) {
                while (true) {
                    try (Socket client = server.accept()) {
                        client.getOutputStream().write(1);
                    }
                }
            }
        })).tolerates(Fault.SERVICE));
    }
}
