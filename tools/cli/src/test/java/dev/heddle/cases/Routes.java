package dev.heddle.cases;

import akka.actor.AbstractActor;
import akka.pattern.StatusReply;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.Actors;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Scenarios for a service whose routes succeed, refuse or call a partner, depending on their names. */
public final class Routes {
    private static final List<String> NAMES = List.of("a b c d e f g h i j k l".split(" "));
    private static boolean broken;

    private Routes() {}

    private static ProcessScenario service() {
        return Scenario.processes(1, Routes::serve).runsFor(Duration.ofSeconds(30));
    }

    static ProcessScenario refused() {
        return service().clientsSend(rng -> rng.oneOf("GET /health", "POST /private/" + rng.number()));
    }

    static Scenario declared() {
        return refused().expectsStatus("POST /private/*", 401);
    }

    static Scenario waived() {
        return refused().waives("served:POST /private/*");
    }

    static Scenario staleIsWaived() {
        return refused().waives("replayed:moved.schedule");
    }

    static Scenario refusedInSession() {
        return service().client("ann", session -> {
            session.http().get("/health").expect(200);
            session.http().post("/private");
        });
    }

    static Scenario refusedWithTheJdk() {
        return service().client("ann", session -> get("http://n1:8080/private"));
    }

    static Scenario refusedTwice() {
        return service().client("ann", session -> {
            session.http().post("/private").expect(401);
            session.http().header("Authorisation", "misspelled").post("/private");
        });
    }

    static Scenario refusedInACall() {
        return service().client("ann", session -> session.call("GET /private", () -> get("http://n1:8080/private")));
    }

    static Scenario refusedByAnActor() {
        return Scenario.of(Actors.node("till", n -> new Picky())).clientsSend(rng -> "pay 0");
    }

    static Scenario refusedSometimes() {
        return Scenario.of(Actors.node("till", n -> new Picky())).clientsSend(rng -> "pay " + rng.between(0, 2));
    }

    /** An actor that replies only to refuse a command. */
    static final class Picky extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("pay 0", any -> getSender().tell(StatusReply.error("too little"), getSelf()))
                    .matchAny(any -> {}).build();
        }
    }

    static Scenario expectedInSession() {
        return service().client("ann", session -> session.http().post("/private").expect(401));
    }

    /** A single random execution sends few of these kinds. */
    static Scenario manyKinds() {
        return service().clientsSend(rng -> "GET /" + NAMES.get(rng.between(0, NAMES.size() - 1))).maxCommands(3)
                .tolerates(Fault.CRASH);
    }

    static Scenario idleFault() {
        return service().clientsSend(rng -> "GET /health").tolerates(Fault.SERVICE);
    }

    static Scenario skewed() {
        return service().clientsSend(rng -> "GET /health").tolerates(Fault.SKEW);
    }

    /** One failed call breaks the service for good, but only a rare request makes that call. */
    static Scenario rareCall() {
        return service().uses(HttpService.of("http://rates:80", request -> new HttpReply(200, "1")))
                .clientsSend(rng -> rng.between(1, 40) == 1 ? "GET /rate" : "GET /health")
                .check(Property.staysAvailable(Duration.ofMinutes(1))).tolerates(Fault.HTTP_ERROR);
    }

    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status(exchange.getRequestURI().getPath()), -1);
            exchange.close();
        });
        server.start();
    }

    private static int get(String url) throws IOException {
        return ((HttpURLConnection) URI.create(url).toURL().openConnection()).getResponseCode();
    }

    private static int status(String path) throws IOException {
        if (path.startsWith("/private")) {
            return 401;
        }
        if (path.equals("/rate")) {
            broken |= get("http://rates/eur") != 200;
        }
        return broken ? 500 : 200;
    }
}
