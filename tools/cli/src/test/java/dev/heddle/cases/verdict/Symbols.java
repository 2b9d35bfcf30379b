package dev.heddle.cases.verdict;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Scenario;
import java.io.IOException;
import java.net.InetSocketAddress;
import scala.Symbol;

/** A correct service that keeps using a table of the Scala library, which all workers share. */
final class Symbols {
    private static final int SYMBOLS = 50_000;

    private Symbols() {}

    static Scenario scenario() {
        return Scenario.processes(1, Symbols::serve)
                .client("user", session -> session.http().get("/").expect(204));
    }

    private static void serve() throws IOException {
        for (int i = 0; i < SYMBOLS; i++) {
            Symbol.apply("field" + i);
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }
}
