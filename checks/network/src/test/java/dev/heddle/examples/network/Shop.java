package dev.heddle.examples.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLContext;

/** A shop with logins, which serves TLS and calls a payment provider over TLS. It does not depend on Heddle. */
final class Shop {
    private final Map<String, String> states = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();

    /** Starts the shop. The arguments name the seeded bugs to enable. */
    public static void main(String[] arguments) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(8443), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(SSLContext.getDefault()));
        Shop shop = new Shop();
        server.createContext("/", exchange -> shop.handle(exchange, String.join(" ", arguments)));
        server.start();
    }

    private void handle(HttpExchange exchange, String bugs) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        String user = exchange.getRequestHeaders().getFirst("Cookie");
        exchange.getRequestBody().readAllBytes();
        if (path[1].equals("login")) {
            exchange.getResponseHeaders().add("Set-Cookie", "user=" + UUID.randomUUID() + "; Secure; HttpOnly");
            reply(exchange, 200, "{}");
        } else if (path[1].equals("logout")) {
            exchange.getResponseHeaders().add("Set-Cookie", "user=; Max-Age=0");
            reply(exchange, 200, "{}");
        } else if (user == null || path.length > 2 && !user.equals(owners.get(path[2]))) {
            reply(exchange, 404, "{}");
        } else if (path.length == 2) {
            String id = "o" + (states.size() + 1);
            states.put(id, "open");
            owners.put(id, user);
            reply(exchange, 201, "{\"id\": \"" + id + "\"}");
        } else if (path.length == 3) {
            reply(exchange, 200, "{\"state\": \"" + states.get(path[2]) + "\"}");
        } else if (charge(path[2], bugs.contains("fresh-key"))) {
            states.put(path[2], "paid");
            reply(exchange, 200, "{}");
        } else {
            reply(exchange, 503, "{}");
        }
    }

    private static boolean charge(String order, boolean freshKey) {
        for (int attempt = 0; attempt < 3; attempt++) {
            try {
                var call = (HttpURLConnection) URI.create("https://pay.example.com/charges/" + order).toURL()
                        .openConnection();
                call.setRequestMethod("PUT");
                // Without this, the JDK automatically retries a failed request once.
                call.setFixedLengthStreamingMode(0);
                call.setDoOutput(true);
                call.setRequestProperty("Idempotency-Key", freshKey ? UUID.randomUUID().toString() : order);
                call.setConnectTimeout(2_000);
                call.setReadTimeout(2_000);
                int status = call.getResponseCode();
                call.disconnect();
                if (status == 200) {
                    return true;
                }
            } catch (IOException e) {
                // Ignore the failure and retry.
            }
        }
        return false;
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
        exchange.close();
    }
}
