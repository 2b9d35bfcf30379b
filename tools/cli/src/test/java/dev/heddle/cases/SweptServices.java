package dev.heddle.cases;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** Small services whose bugs need a fault at one particular call. */
public final class SweptServices {
    private SweptServices() {}

    /** A service that keeps all that it is sent. */
    public interface Ledger {
        CompletionStage<Boolean> book(String entry);

        List<String> entries();
    }

    private record MemoryLedger(List<String> entries) implements Ledger {
        @Override
        public CompletionStage<Boolean> book(String entry) {
            return CompletableFuture.completedFuture(entries.add(entry));
        }
    }

    private static void serve(Consumer<String> handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            handler.accept(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    /** Returns a service that must never book the entry "wrong". */
    private static ProcessScenario booking(Function<Ledger, Consumer<String>> start) {
        var ledger = Scenario.fake(Ledger.class, () -> new MemoryLedger(new CopyOnWriteArrayList<>()));
        return Scenario.processes(1, () -> serve(start.apply(ledger.client()))).uses(ledger)
                .clientsSend(rng -> "POST /" + rng.number())
                .never("wrong-entry", s -> s.of(ledger).entries().contains("wrong"))
                .tolerates(Fault.SERVICE);
    }

    static Scenario lateRetry() {
        return booking(ledger -> id -> ledger.book(id).exceptionallyComposeAsync(lost -> ledger.book("wrong"),
                CompletableFuture.delayedExecutor(300, TimeUnit.SECONDS)));
    }

    static Scenario lateCall() {
        return booking(ledger -> id -> CompletableFuture.delayedExecutor(20, TimeUnit.SECONDS)
                .execute(() -> ledger.book(id).exceptionallyCompose(lost -> ledger.book("wrong"))));
    }

    static Scenario secondRetry() {
        return booking(ledger -> id -> ledger.book(id)
                .exceptionallyCompose(lost -> ledger.book(id))
                .exceptionallyCompose(lost -> ledger.book("wrong")));
    }

    /** Makes two calls, and goes wrong if the second fails, or with the bug "leak" only after two failures. */
    static Scenario twoCalls(Setup setup) {
        int tolerated = setup.bug("leak", "each failure leaks a permit") ? 1 : 0;
        return booking(ledger -> {
            AtomicInteger failures = new AtomicInteger();
            return id -> ledger.book(id).exceptionally(lost -> failures.incrementAndGet() > 0)
                    .thenCompose(done -> ledger.book(id))
                    .exceptionallyCompose(lost -> ledger.book(failures.get() >= tolerated ? "wrong" : id));
        });
    }

    /** Makes a hundred calls in a loop, and as many in a recursion. */
    static Scenario manyCalls() {
        return booking(ledger -> id -> {
            for (int i = 0; i < 100; i++) {
                ledger.book(id);
            }
            bookRepeatedly(ledger, 100);
        });
    }

    private static void bookRepeatedly(Ledger ledger, int times) {
        if (times > 0) {
            ledger.book("again");
            bookRepeatedly(ledger, times - 1);
        }
    }

    /** Makes the same call on a pool for every request, but mishandles its failure only for a rare kind. */
    static Scenario rareRequest() {
        var ledger = Scenario.fake(Ledger.class, () -> new MemoryLedger(new ArrayList<>()));
        Consumer<String> handler = path -> CompletableFuture.runAsync(() -> ledger.client().book(path)
                .exceptionallyCompose(lost -> ledger.client().book(path.substring(1))));
        return Scenario.processes(1, () -> serve(handler)).uses(ledger).tolerates(Fault.SERVICE)
                .clientsSend(rng -> rng.chance(0.02) ? "POST /wrong" : "POST /usual")
                .never("wrong-entry", s -> s.of(ledger).entries().contains("wrong"));
    }

    /** Reads after it has written. All faults at the write rank above those at the read. */
    static Scenario writeThenRead() {
        return booking(ledger -> id -> ledger.book(id)
                .thenRun(() -> ledger.entries().add(get("http://rates.example.com/") ? id : "wrong")))
                .uses(HttpService.of("http://rates.example.com", call -> new HttpReply(200, "1.08")));
    }

    static Scenario staysBroken() {
        return booking(ledger -> {
            AtomicInteger failures = new AtomicInteger();
            return id -> ledger.book(failures.get() > 0 ? "wrong" : id)
                    .exceptionally(lost -> failures.incrementAndGet() > 0);
        });
    }

    /** Goes wrong if a request begins while the call of an earlier second is still open. */
    static Scenario overtaken() {
        return booking(ledger -> {
            Queue<Long> open = new ConcurrentLinkedQueue<>();
            return id -> {
                long now = System.currentTimeMillis();
                open.add(now);
                ledger.book(now - open.element() > 500 ? "wrong" : id).whenComplete((done, lost) -> open.remove(now));
            };
        });
    }

    /** Goes wrong if any two requests overlap. */
    static Scenario overlaps() {
        return booking(ledger -> {
            AtomicInteger open = new AtomicInteger();
            return id -> ledger.book(open.getAndIncrement() > 0 ? "wrong" : id)
                    .whenComplete((done, lost) -> open.decrementAndGet());
        });
    }

    static Scenario migration() {
        return booking(ledger -> {
            ledger.book("schema").exceptionallyCompose(lost -> ledger.book("wrong"));
            return id -> {};
        });
    }

    static Scenario randomIds() {
        var ledger = Scenario.fake(Ledger.class, () -> new MemoryLedger(new ArrayList<>()));
        return Scenario.processes(1, () -> serve(ledger.client()::book)).uses(ledger)
                .clientsSend(rng -> "POST /" + rng.between(1, 999_999_999)).tolerates(Fault.SERVICE)
                .always("booked-once", s -> Set.copyOf(s.of(ledger).entries()).size() == s.of(ledger).entries().size());
    }

    static Scenario migrationBeforeReady() {
        var ledger = Scenario.fake(Ledger.class, () -> new MemoryLedger(new ArrayList<>()));
        return Scenario.processes(1, () -> {
            ledger.client().book("schema").thenRun(() -> ledger.client().entries().add("ready"));
            serve(ledger.client()::book);
        }).uses(ledger).clientsSend(rng -> "POST /1").maxCommands(2).tolerates(Fault.SERVICE, Fault.SLOW_SERVICE)
                .readyWhen(s -> s.of(ledger).entries().contains("ready"))
                .always("within-command-limit", s -> s.of(ledger).entries().size() <= 4);
    }

    static Scenario overwritesFile() {
        return Scenario.processes(1, () -> {
            Path file = Path.of("last-id");
            if (Files.exists(file) && Files.size(file) == 0) {
                throw new AssertionError("the file is empty");
            }
            serve(id -> {
                try {
                    Files.writeString(file, id);
                } catch (IOException tolerated) {
                    return;
                }
            });
        }).clientsSend(rng -> "POST /" + rng.number()).tolerates(Fault.CRASH);
    }

    private static boolean get(String url) {
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(1000);
            connection.setReadTimeout(1000);
            connection.getInputStream().close();
            return true;
        } catch (IOException tolerated) {
            return false;
        }
    }

    static Scenario encrypted() {
        String url = "https://rates.example.com";
        return booking(ledger -> id -> ledger.entries().add(get(url) && get(url) && !get(url) ? "wrong" : id))
                .uses(HttpService.of(url, call -> new HttpReply(200, "1.08")));
    }

    static Scenario correct() {
        return Scenario.processes(1, () -> serve(id -> get("http://rates.example.com" + id)))
                .uses(HttpService.of("http://rates.example.com", call -> new HttpReply(200, "1.08")))
                .clientsSend(rng -> "POST /" + rng.number())
                .tolerates(Fault.SERVICE, Fault.SLOW_SERVICE, Fault.HANG, Fault.HTTP_ERROR, Fault.CRASH, Fault.PAUSE,
                        Fault.SHUTDOWN);
    }

    /** Writes a log file on a thread that runs none of the application's code. */
    static Scenario logsInBackground() {
        return Scenario.processes(1, () -> {
            StreamHandler file = new StreamHandler(Files.newOutputStream(Path.of("log")), new SimpleFormatter());
            serve(id -> {
                file.publish(new LogRecord(Level.INFO, id));
                CompletableFuture.runAsync(file::flush);
            });
        }).clientsSend(rng -> "POST /" + rng.number()).tolerates(Fault.CRASH);
    }
}
