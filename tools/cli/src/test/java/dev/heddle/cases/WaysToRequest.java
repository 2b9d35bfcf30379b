package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.pattern.Patterns;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.ActorScenario;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.ActorSpec;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;

/** A correct shop that charges a bank and retries once, with its only request written down in each possible way. */
public final class WaysToRequest {
    private static final int REQUESTS_PER_SECOND = 1;

    private WaysToRequest() {}

    public static Scenario generated() {
        return process().clientsSend(random -> "POST /orders");
    }

    public static Scenario inFile() {
        return withRequestFile();
    }

    /** The generated requests make no call, so that only the listed one can earn the checks. */
    public static Scenario mixed() {
        return withRequestFile().clientsSend(random -> "GET /health");
    }

    /** The retry has no idempotency key, so the bank may be asked twice. */
    private static ProcessScenario withRequestFile() {
        return process().requests("requests/charge.http")
                .accepts("atomicity POST /orders succeeds, but differs in POST bank/charges");
    }

    public static Scenario asCode() {
        return process().client("shopper", session -> session.http().send("POST", "/orders", null));
    }

    public static Scenario sent() {
        return actors().clientsSend(random -> "order");
    }

    public static Scenario asked() {
        return actors().clientsAsk((random, client) -> new Order(client.address(ActorRef.class)));
    }

    public static Scenario inOrder() {
        var shop = shop();
        return tolerant(Scenario.of(shop)).commandsInOrder(shop, client -> new Order(client.address(ActorRef.class)))
                .accepts("atomicity Bank.charge is called again");
    }

    public static Scenario asTexts() {
        return actors().commands(new Commands() {
            @Override
            public String next(RandomSource random) {
                return "order";
            }

            @Override
            public Object message(String text, Client client) {
                return text;
            }
        });
    }

    private static ProcessScenario process() {
        return Scenario.processes(1, WaysToRequest::serve)
                .uses(HttpService.of("http://bank:8081", request -> new HttpReply(200, "ok")))
                .tolerates(Fault.SERVICE, Fault.SLOW_SERVICE, Fault.CRASH).load(REQUESTS_PER_SECOND);
    }

    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            boolean isPaid = exchange.getRequestMethod().equals("GET") || charge() || charge();
            exchange.sendResponseHeaders(
                    isPaid ? HttpURLConnection.HTTP_NO_CONTENT : HttpURLConnection.HTTP_BAD_GATEWAY, -1);
            exchange.close();
        });
        server.start();
    }

    private static boolean charge() {
        try {
            HttpURLConnection call =
                    (HttpURLConnection) URI.create("http://bank:8081/charges").toURL().openConnection();
            call.setRequestMethod("POST");
            call.setReadTimeout(2_000);
            call.setDoOutput(true);
            call.setFixedLengthStreamingMode(0);
            return call.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException lost) {
            return false;
        }
    }

    public interface Bank {
        CompletionStage<String> charge();
    }

    public record Order(ActorRef replyTo) {}

    private static ActorSpec<Shop, Shop> shop() {
        var bank = Scenario.fake(Bank.class, () -> () -> CompletableFuture.completedFuture("paid"));
        return node("shop", n -> new Shop(n.use(bank)));
    }

    private static ActorScenario actors() {
        return tolerant(Scenario.of(shop()));
    }

    private static ActorScenario tolerant(ActorScenario scenario) {
        return scenario.tolerates(Fault.SERVICE, Fault.SLOW_SERVICE, Fault.CRASH).load(REQUESTS_PER_SECOND)
                .runsFor(Duration.ofMinutes(3));
    }

    private static final class Shop extends AbstractActor {
        private final Bank bank;
        private int orders;

        Shop(Bank bank) {
            this.bank = bank;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Order.class, order -> charge(order.replyTo))
                    .matchAny(order -> charge(getSender())).build();
        }

        private void charge(ActorRef client) {
            orders++;
            Patterns.pipe(bank.charge().exceptionallyCompose(lost -> bank.charge()), getContext().getDispatcher())
                    .to(client);
        }
    }
}
