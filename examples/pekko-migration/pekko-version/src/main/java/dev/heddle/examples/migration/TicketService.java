package dev.heddle.examples.migration;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/** A node that hands out ticket numbers, on Pekko. {@code POST /bakery} returns the next number of that queue. */
public final class TicketService {
    private static final int PORT = 8080;
    private static final int SHARDS = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private TicketService() {}

    public static void main(String[] arguments) throws IOException {
        ActorSystem system = ActorSystem.create("tickets");
        ActorRef queues = ClusterSharding.get(system).start("queue", Props.create(TicketQueue.class),
                new ShardRegion.HashCodeMessageExtractor(SHARDS) {
                    @Override
                    public String entityId(Object queue) {
                        return (String) queue;
                    }
                });
        HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.createContext("/", exchange -> Patterns
                .ask(queues, exchange.getRequestURI().getPath().substring(1), TIMEOUT)
                .whenComplete((ticket, failure) -> respond(exchange, failure == null ? 200 : 503,
                        failure == null ? (String) ticket : "try again")));
        server.start();
    }

    private static void respond(HttpExchange exchange, int status, String text) {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
