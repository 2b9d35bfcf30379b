package dev.heddle.cases;

import static dev.heddle.api.Property.linearizable;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.Property.staysAvailable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.Session;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import scala.concurrent.Await;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future$;
import scala.concurrent.Promise$;
import scala.concurrent.duration.FiniteDuration;

/** Clients that are code, and that hide a failure or only seem to have one. */
final class Shoppers {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Answers with the status in the path, and never for the path /0. */
    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
            if (status > 0) {
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            }
        });
        server.start();
    }

    private static ProcessScenario with(Session.Code client) {
        return Scenario.processes(1, Shoppers::serve).client("shopper", client);
    }

    private static HttpResponse<Void> fetch(int status) throws IOException, InterruptedException {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://n1:8080/" + status)).build(),
                HttpResponse.BodyHandlers.discarding());
    }

    private static void connectQuietly(int port) {
        try {
            new Socket("n1", port).close();
        } catch (IOException e) {
            System.out.println("try again later");
        }
    }

    Scenario doesNothing() {
        return with(session -> {});
    }

    Scenario hidesARefusal() {
        return with(session -> connectQuietly(9999));
    }

    Scenario hidesADeadServer() {
        return Scenario.processes(1, () -> {
            if (Files.exists(Path.of("pid"))) {
                Thread.sleep(Long.MAX_VALUE);
            }
            Files.createFile(Path.of("pid"));
            serve();
        }).client("shopper", session -> connectQuietly(8080)).check(staysAvailable(MINUTE)).tolerates(Fault.CRASH);
    }

    Scenario getsErrorsWithTheJdk() {
        return with(session -> session.call("get", () -> fetch(500))).check(staysAvailable(MINUTE));
    }

    Scenario ignoresAnError() {
        return with(session -> {
            session.http().get("/500");
            session.http().get("/200");
        }).check(staysAvailable(MINUTE));
    }

    Scenario oneOfTwoHangs() {
        return with(session -> fetch(200)).client("payer", session -> fetch(0));
    }

    Scenario mostSessionsHang() {
        return with(session -> fetch(session.number() == 1 ? 200 : 0));
    }

    Scenario assertsInAFuture() {
        return with(session -> {
            int status = session.http().get("/200").status();
            CompletableFuture.runAsync(() -> assertEquals(201, status));
        });
    }

    Scenario readsAnotherFailedFuture() {
        return with(session -> {
            int status = session.http().get("/200").status();
            CompletableFuture.runAsync(() -> assertEquals(201, status));
            Thread.sleep(1_000);
            CompletableFuture.failedFuture(new IOException()).exceptionally(thrown -> null);
        });
    }

    Scenario waitsForAFailedFuture() {
        return with(session -> {
            int status = session.http().get("/200").status();
            CountDownLatch done = new CountDownLatch(1);
            CompletableFuture.runAsync(() -> assertEquals(201, status)).whenComplete((any, thrown) -> done.countDown());
            done.await();
        });
    }

    Scenario waitsForAFailedScalaFuture() {
        return with(session -> {
            int status = session.http().get("/200").status();
            CountDownLatch done = new CountDownLatch(1);
            Future$.MODULE$.apply(() -> {
                assertEquals(201, status);
                return null;
            }, ExecutionContext.global()).onComplete(result -> {
                done.countDown();
                return null;
            }, ExecutionContext.global());
            done.await();
        });
    }

    Scenario awaitsAFailedScalaFuture() {
        return with(session -> {
            int status = session.http().get("/200").status();
            var failing = Future$.MODULE$.apply(() -> {
                assertEquals(201, status);
                return null;
            }, ExecutionContext.global());
            assertThrows(ExecutionException.class, () -> Await.result(failing, FiniteDuration.create(1, "minute")));
        });
    }

    Scenario failsAScalaPromise() {
        return with(session -> {
            session.http().get("/200");
            Promise$.MODULE$.apply().failure(new AssertionError("unexpected"));
        });
    }

    Scenario thinksForLong() {
        return with(session -> {
            session.http().get("/200");
            Thread.sleep(40_000);
        }).check(staysAvailable(MINUTE), repliesToEachCommand(MINUTE));
    }

    Scenario waitsForTheSecondPort() {
        return Scenario.processes(1, () -> {
            try (ServerSocket metrics = new ServerSocket(9100)) {
                Thread.sleep(5_000);
                serve();
                metrics.accept().close();
            }
        }).client("shopper", session -> session.http("http://n1:8080").get("/200").expect(200));
    }

    Scenario closesItsPortEarly() {
        return Scenario.processes(1, () -> {
            try (ServerSocket server = new ServerSocket(8080)) {
                server.accept().close();
            }
            Thread.sleep(Long.MAX_VALUE);
        }).client("shopper", session -> new Socket("n1", 8080).close()).runsFor(Duration.ofSeconds(20));
    }

    Scenario expectsARedirect() {
        return with(session -> session.http().get("/302").expect(302));
    }

    Scenario hasAModelOfStrings() {
        return with(session -> session.call("status", () -> "" + fetch(200).statusCode())).check(
                linearizable("200", (state, call, answer) -> answer == null || answer.equals(state) ? state : null));
    }

    Scenario isReadyBeforeItsPort() {
        return waitsForTheSecondPort().readyWhen(states -> true);
    }
}
