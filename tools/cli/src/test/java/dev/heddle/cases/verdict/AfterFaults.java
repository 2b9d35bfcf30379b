package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.repliesToEachCommand;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.Actors;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/** Programs that a fault must not excuse, and their correct twins. */
final class AfterFaults {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private AfterFaults() {}

    public interface Counter {
        CompletionStage<Integer> add(int amount);

        int value();
    }

    static final class MemoryCounter implements Counter {
        private int value;

        @Override
        public CompletionStage<Integer> add(int amount) {
            value += amount;
            return CompletableFuture.completedFuture(value);
        }

        @Override
        public int value() {
            return value;
        }
    }

    private static final class Desk extends AbstractActor {
        private final BiConsumer<Object, ActorRef> handler;

        Desk(BiConsumer<Object, ActorRef> handler) {
            this.handler = handler;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(request -> handler.accept(request, getSender())).build();
        }
    }

    private static void serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", handler);
        server.start();
    }

    static Scenario forwards() {
        return forwarding(false);
    }

    static Scenario deafAfterRestart() {
        return forwarding(true);
    }

    private static Scenario forwarding(boolean deaf) {
        var starts = Scenario.fake(Counter.class, MemoryCounter::new);
        var back = Actors.node("back", n -> {
            n.use(starts).add(1);
            boolean listens = !deaf || n.use(starts).value() == 1;
            return new Desk((request, client) -> {
                if (listens) {
                    client.tell("done", ActorRef.noSender());
                }
            });
        });
        var front = Actors.node("front", n -> new Desk(n.ref("back")::tell));
        return Scenario.of(front, back).clientsSend(front, rng -> "get").check(repliesToEachCommand(MINUTE))
                .tolerates(Fault.CRASH, Fault.PARTITION, Fault.RESET, Fault.PAUSE, Fault.DELAY, Fault.EXCEPTION);
    }

    static Scenario reportsFailedCall() {
        return calling(true);
    }

    static Scenario forgetsFailedCall() {
        return calling(false);
    }

    private static Scenario calling(boolean reports) {
        return Scenario.processes(1, () -> serve(exchange -> {
            boolean fetched = fetchRates();
            if (fetched || reports) {
                exchange.sendResponseHeaders(fetched ? 200 : 503, -1);
                exchange.close();
            }
        })).uses(HttpService.of("http://rates:80", request -> new HttpReply(200, "1")))
                .clientsSend(rng -> "GET /").check(repliesToEachCommand(MINUTE))
                .tolerates(Fault.CRASH, Fault.SHUTDOWN, Fault.PARTITION, Fault.SERVICE, Fault.HANG, Fault.HALF_OPEN);
    }

    private static boolean fetchRates() {
        try (Socket socket = new Socket("rates", 80)) {
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: rates\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return socket.getInputStream().read() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** The server's thread keeps the JVM alive if the first call fails. */
    static ProcessScenario losesMainThread() {
        var steps = Scenario.fake(Counter.class, MemoryCounter::new);
        return Scenario.processes(1, () -> {
            serve(exchange -> exchange.sendResponseHeaders(200, -1));
            steps.client().add(0).toCompletableFuture().join();
            steps.client().add(1);
        }).uses(steps).eventually("migrated", MINUTE, s -> s.of(steps).value() > 0).tolerates(Fault.SERVICE);
    }

    /** Each call that finds the back end down keeps its permit. */
    static Scenario leaksDuringOutage() {
        var back = Scenario.process("back", arguments -> serve(exchange -> exchange.sendResponseHeaders(200, -1)));
        var front = Scenario.process("front", arguments -> {
            Semaphore permits = new Semaphore(20);
            serve(exchange -> exchange.sendResponseHeaders(statusOfBackEnd(permits), -1));
        });
        return Scenario.processes(front, back).clientsSend(front, rng -> "GET /")
                .check(Property.staysAvailable(MINUTE)).tolerates(Fault.CRASH);
    }

    private static int statusOfBackEnd(Semaphore permits) {
        if (!permits.tryAcquire()) {
            return 503;
        }
        try {
            URI.create("http://back:8080/").toURL().openStream().close();
            permits.release();
            return 200;
        } catch (IOException down) {
            return 502;
        }
    }

    static Scenario losesItsRoutes() {
        var database = Scenario.fake(Counter.class, MemoryCounter::new);
        return Scenario.processes(1, () -> {
            AtomicBoolean hasRoutes = new AtomicBoolean();
            serve(exchange -> exchange.sendResponseHeaders(hasRoutes.get() ? 200 : 404, -1));
            database.client().add(0).toCompletableFuture().join();
            hasRoutes.set(true);
        }).uses(database).clientsSend(rng -> "GET /").check(Property.staysAvailable(MINUTE)).tolerates(Fault.SERVICE);
    }

    static Scenario losesMainThreadWithProbe() {
        return losesMainThread().livenessProbe();
    }

    static ProcessScenario outlivesCluster() {
        var starts = Scenario.fake(Counter.class, MemoryCounter::new);
        return Scenario.processes(1, () -> {
            serve(exchange -> exchange.sendResponseHeaders(200, -1));
            starts.client().add(1);
            Cluster cluster = Cluster.get(ActorSystem.create("shop"));
            cluster.join(cluster.selfAddress());
            if (starts.client().value() == 1) {
                cluster.registerOnMemberUp(() -> cluster.down(cluster.selfAddress()));
            }
        }).config("akka.actor.provider = cluster").uses(starts)
                .eventually("restarted", MINUTE, s -> s.of(starts).value() > 1);
    }

    static Scenario outlivesClusterWithProbe() {
        return outlivesCluster().livenessProbe();
    }

    static Scenario exitsWithCluster() {
        return outlivesCluster().config("akka.coordinated-shutdown.exit-jvm = on");
    }

    /** The executor's thread never waits for longer than a tick. */
    static Scenario refundsBehindTicker() {
        var refunds = Scenario.fake(Counter.class, MemoryCounter::new);
        return Scenario.processes(1, () -> {
            ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();
            timers.scheduleAtFixedRate(() -> {}, 0, 20, TimeUnit.MILLISECONDS);
            timers.schedule(() -> refunds.client().add(1), 8, TimeUnit.MINUTES);
        }).uses(refunds).eventually("no-refund", Duration.ofMinutes(10), s -> s.of(refunds).value() == 0);
    }

    /** Nothing happens between the end of the round and the timer. */
    static Scenario syncsTooLate() {
        var syncs = Scenario.fake(Counter.class, MemoryCounter::new);
        return Scenario.processes(1, () -> Executors.newSingleThreadScheduledExecutor()
                .schedule(() -> syncs.client().add(1), 10, TimeUnit.MINUTES))
                .uses(syncs).eventually("synced", MINUTE, s -> s.of(syncs).value() > 0);
    }

    static Scenario reportsCrashedPeer() {
        return callingPeer(true);
    }

    static Scenario forgetsCrashedPeer() {
        return callingPeer(false);
    }

    private static Scenario callingPeer(boolean reports) {
        var back = Scenario.process("back", arguments -> serve(exchange -> {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            exchange.sendResponseHeaders(200, -1);
        }));
        var front = Scenario.process("front", arguments -> serve(exchange -> {
            try (Socket socket = new Socket("back", 8080)) {
                socket.setSoTimeout(2_000);
                socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(socket.getInputStream().read() > 0 ? 200 : 503, -1);
            } catch (IOException failed) {
                if (reports || failed instanceof ConnectException) {
                    exchange.sendResponseHeaders(503, -1);
                }
            }
        }));
        return Scenario.processes(front, back).clientsSend(front, rng -> "GET /").maxCommands(8)
                .check(repliesToEachCommand(MINUTE)).tolerates(Fault.CRASH);
    }

    static Scenario throwsOnAnErrorStatus() {
        return withOwnClient(503);
    }

    static Scenario losesAPage() {
        return withOwnClient(404);
    }

    private static Scenario withOwnClient(int statusAfterFault) {
        return Scenario
                .processes(1,
                        () -> serve(
                                exchange -> exchange.sendResponseHeaders(fetchRates() ? 200 : statusAfterFault, -1)))
                .uses(HttpService.of("http://rates:80", request -> new HttpReply(200, "1")))
                .client("ann", session -> {
                    var call = (HttpURLConnection) URI.create("http://n1:8080/").toURL().openConnection();
                    if (call.getResponseCode() == 503) {
                        throw new IllegalStateException("unavailable");
                    }
                    call.getInputStream().close();
                }).tolerates(Fault.SERVICE);
    }

    /** A restarted node finds its marker file, and never finishes its start. Its peer goes on serving. */
    static Scenario oneNodeStaysStuck() {
        return Scenario.processes(2, () -> {
            Path marker = Path.of("starting");
            int status = Files.exists(marker) ? 500 : 200;
            Files.writeString(marker, "");
            serve(exchange -> exchange.sendResponseHeaders(status, -1));
        }).clientsSend(rng -> "GET /").check(Property.staysAvailable(MINUTE)).tolerates(Fault.CRASH);
    }

    /** A job that runs every five minutes breaks the server in its third run. */
    static Scenario breaksAtCleanup() {
        return Scenario.processes(1, () -> {
            AtomicInteger runs = new AtomicInteger();
            ScheduledExecutorService jobs = Executors.newSingleThreadScheduledExecutor();
            jobs.scheduleAtFixedRate(() -> {}, 0, 5, TimeUnit.SECONDS);
            jobs.scheduleAtFixedRate(runs::incrementAndGet, 0, 5, TimeUnit.MINUTES);
            serve(exchange -> exchange.sendResponseHeaders(runs.get() < 3 ? 200 : 503, -1));
        }).clientsSend(rng -> "GET /").check(Property.staysAvailable(MINUTE));
    }
}
