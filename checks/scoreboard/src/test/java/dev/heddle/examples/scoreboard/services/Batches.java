package dev.heddle.examples.scoreboard.services;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** A worker finds its queue empty, and then clears its flag. A request that arrives in between does not wake it. */
final class Batches {
    private final Queue<HttpExchange> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean running = new AtomicBoolean();
    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    private final boolean rechecks;

    private Batches(boolean rechecks) {
        this.rechecks = rechecks;
    }

    private void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", request -> {
            queue.add(request);
            wake();
        });
        server.start();
    }

    private void wake() {
        if (running.compareAndSet(false, true)) {
            worker.execute(this::drain);
        }
    }

    private void drain() {
        while (!queue.isEmpty()) {
            try (HttpExchange request = queue.remove()) {
                request.sendResponseHeaders(200, -1);
            } catch (IOException clientLeft) {
                // The other requests still need their responses.
            }
        }
        running.set(false);
        if (rechecks && !queue.isEmpty()) {
            wake();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean rechecks = !setup.bug("no-recheck", "the worker does not check its queue after clearing its flag");
        return Scenario.processes(1, () -> new Batches(rechecks).serve())
                .clientsSend(rng -> "POST /events/" + rng.number())
                .check(Property.repliesToEachCommand(Duration.ofSeconds(30)));
    }
}
