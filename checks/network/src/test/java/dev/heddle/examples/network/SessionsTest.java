package dev.heddle.examples.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.HttpSession;
import dev.heddle.api.Property;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.Session;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.http.HttpService;
import dev.heddle.api.http.ServiceRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests for clients that are written as code. */
class SessionsTest {
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    static final class Payments implements Function<ServiceRequest, HttpReply> {
        private final Set<String> keys = new HashSet<>();
        private final List<String> charges = new ArrayList<>();

        @Override
        public HttpReply apply(ServiceRequest call) {
            if (keys.add(call.headers().get("Idempotency-Key"))) {
                charges.add(call.path());
            }
            return new HttpReply(200, "charged");
        }
    }

    private static void shop(Session session) throws Exception {
        HttpSession http = session.http("https://shop:8443");
        http.post("/login", Map.of("user", "user" + session.number())).expect(200);
        session.repeat(() -> {
            Object id = http.post("/orders", Map.of("item", session.between(1, 9))).expect(201).json("id");
            http.post("/orders/" + id + "/payment").expect(200);
            assertEquals("paid", http.get("/orders/" + id).expect(200).json("state"));
        });
        http.post("/logout").expect(200);
    }

    static Scenario shop(String... bugs) {
        var payments = HttpService.stateful("https://pay.example.com", Payments::new);
        return Scenario.processes(Scenario.process("shop", Shop::main, bugs).keyStore("shop.p12", "secret")
                .property("javax.net.ssl.keyStore", "shop.p12").property("javax.net.ssl.keyStorePassword", "secret"))
                .uses(payments).client("shopper", SessionsTest::shop).maxCommands(3)
                .always("charged-once", s -> Set.copyOf(s.of(payments).charges).size() == s.of(payments).charges.size())
                .tolerates(Fault.SERVICE, Fault.HTTP_ERROR);
    }

    private static Scenario durableShop() {
        return shop().check(Property.acknowledgedCommandsSurvive(RECOVERY,
                ReadBack.after(String.class, HttpReply.class, reply -> reply.status() == 201,
                        (request, reply, client) -> ReadBack.of(
                                "GET /orders/" + reply.json("id"), HttpReply.class, read -> read.status() == 200))));
    }

    /** Counts the requests to each node, and answers with that count. */
    private static void count(int capacity) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        AtomicInteger count = new AtomicInteger();
        server.createContext("/", exchange -> {
            byte[] body = Integer.toString(count.incrementAndGet()).getBytes();
            exchange.sendResponseHeaders(count.get() > capacity ? 503 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    private static Scenario counter(int nodes) {
        return Scenario.processes(nodes, () -> count(Integer.MAX_VALUE))
                .client("user", session -> session.repeat(() -> session.call("increment", () -> {
                    return Integer.valueOf(session.http().post("/").body());
                })))
                .check(Property.linearizable(0, (count, request, answer) -> !request.equals("increment") ? count
                        : answer == null || answer.equals(count + 1) ? Integer.valueOf(count + 1) : null));
    }

    private static void passes(ScenarioSupplier scenario) {
        Heddle.settings().executions(10).fuzz(scenario);
    }

    private static String finds(String violation, ScenarioSupplier scenario) {
        String message =
                assertThrows(AssertionError.class, () -> Heddle.settings().executions(60).fuzz(scenario)).getMessage();
        assertTrue(message.contains(violation), message);
        return message;
    }

    @Test
    void aCorrectShopIsAvailableAndDurable() {
        passes(() -> durableShop().check(Property.staysAvailable(RECOVERY)));
    }

    @Test
    @Tag("slow")
    void aDoubleChargeIsMinimizedToOneSessionWithOneStepAndOneFault() throws IOException {
        String explanation = finds("charged-once violated", () -> shop("fresh-key"));

        List<String> events =
                Files.readAllLines(Path.of(explanation.replaceFirst("(?s).*heddle.schedule=(\\S+).*", "$1")))
                        .stream().filter(line -> line.startsWith("at ") && !line.endsWith(" end")).toList();
        assertEquals(2, events.size(), events::toString);
        assertTrue(events.get(0).matches(".* session-seed \\d+ steps \\d"), events::toString);
    }

    @Test
    @Tag("slow")
    void aReadBackFindsALostOrder() {
        finds("but after recovery GET /orders/o1",
                () -> durableShop().skipProperties("client-assertions", "charged-once").tolerates(Fault.CRASH));
    }

    @Test
    void aFailedAssertionNamesItsLine() {
        finds("expected: <1> but was: <2> at SessionsTest.java:", () -> Scenario.processes(1, () -> count(9))
                .client("user", session -> assertEquals("1", session.http().get("/").body())));
    }

    @Test
    void aModelSeesTheCallsOfAnyLibrary() {
        passes(() -> counter(1).tolerates(Fault.RESET));
        finds("linearizability violated", () -> counter(2));
    }

    @Test
    void sessionsMustSucceedInTheEnd() {
        finds("a session of user did not succeed after faults stopped", () -> Scenario.processes(1, () -> count(1))
                .client("user", session -> session.http().get("/")).check(Property.staysAvailable(RECOVERY)));
    }

    @Test
    void anExceptionWithoutAFaultIsAViolation() {
        finds("client-assertions violated by user: session 1 threw ConnectException", () -> Scenario
                .processes(1, () -> count(1)).client("user", session -> session.http("http://n1:9090").get("/")));
    }
}
