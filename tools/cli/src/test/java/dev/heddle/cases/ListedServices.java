package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;
import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Small services with a list of requests, and without properties. The bug {@code mistake} breaks some of them. */
public final class ListedServices {

    static final String COUNTER = "requests/counter.http";
    private static final Path FILE = Path.of("count");

    private ListedServices() {}

    interface Handler {
        /** Returns a status, or the body of a success. */
        Object handle(HttpExchange request) throws Exception;
    }

    /** A counter in memory. */
    public static Scenario counter(Setup setup) {
        boolean readsThenWrites = setup.bug("mistake", "the increment is not atomic");
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> {
                if (isPost(request) && readsThenWrites) {
                    int old = count.get();
                    count.set(old + 1);
                } else if (isPost(request)) {
                    count.incrementAndGet();
                }
                return ifRead(request, "{\"count\": " + count + "}");
            };
        });
    }

    /** Loses its count in a crash, by design. */
    public static Scenario forgetful(Setup setup) {
        return ((ProcessScenario) counter(setup)).tolerates(Fault.CRASH);
    }

    /** Appends each increment to a file. */
    public static Scenario stored(Setup setup) {
        boolean ignoresFile = setup.bug("mistake", "the file is not read after a restart");
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger(ignoresFile || !Files.exists(FILE) ? 0 : (int) Files.size(FILE));
            Files.write(FILE, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return request -> {
                if (isPost(request)) {
                    Files.writeString(FILE, "+", StandardOpenOption.APPEND, StandardOpenOption.SYNC);
                    count.incrementAndGet();
                }
                return ifRead(request, "{\"count\": " + count + "}");
            };
        }).tolerates(Fault.CRASH);
    }

    /** Charges twice if the reply to the first attempt is lost, unless it sends a key. */
    public static Scenario charging(Setup setup) {
        boolean sendsKey = !setup.bug("mistake", "a retry has no idempotency key");
        return service("requests/charge.http", () -> {
            AtomicInteger keys = new AtomicInteger();
            return request -> {
                String key = sendsKey ? "key-" + keys.incrementAndGet() : "";
                return charge(key) || charge(key) ? "{}" : (Object) HttpURLConnection.HTTP_BAD_GATEWAY;
            };
        }).uses(HttpService.of("http://bank:8081", request -> new HttpReply(200, "ok"))).tolerates(Fault.SERVICE);
    }

    private static boolean charge(String key) {
        try {
            HttpURLConnection call =
                    (HttpURLConnection) URI.create("http://bank:8081/charges").toURL().openConnection();
            call.setRequestMethod("POST");
            call.setReadTimeout(5_000);
            call.setDoOutput(true);
            call.setFixedLengthStreamingMode(0);
            if (!key.isEmpty()) {
                call.setRequestProperty("Idempotency-Key", key);
            }
            return call.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException lost) {
            return false;
        }
    }

    /** Works on a task for 400 ms, and rightly counts a task that arrives meanwhile as queued. */
    public static Scenario queueing() {
        return service(COUNTER, () -> {
            AtomicLong busyUntil = new AtomicLong();
            AtomicInteger started = new AtomicInteger();
            AtomicInteger queued = new AtomicInteger();
            return request -> {
                long now = System.currentTimeMillis();
                if (isPost(request)) {
                    (busyUntil.getAndSet(now + 400) > now ? queued : started).incrementAndGet();
                }
                return ifRead(request, "{\"started\": " + started + ", \"queued\": " + queued + "}");
            };
        });
    }

    /** Shows the time between its last two writes, which no overlap has in common with a serial run. */
    public static Scenario stopwatch() {
        return service(COUNTER, () -> {
            List<Long> times = new ArrayList<>();
            return request -> {
                synchronized (times) {
                    if (isPost(request)) {
                        times.add(System.nanoTime());
                    }
                    int count = times.size();
                    long lap = count < 2 ? 0 : times.get(count - 1) - times.get(count - 2);
                    return "{\"count\": " + count + ", \"lap\": " + lap + "}";
                }
            };
        });
    }

    /** Leaves the second of two overlapping writes waiting for ever. */
    public static Scenario hanging(Setup setup) {
        boolean hangs = setup.bug("mistake", "a write that meets another one is never woken");
        return service(COUNTER, () -> {
            AtomicInteger inside = new AtomicInteger();
            AtomicInteger count = new AtomicInteger();
            return request -> {
                if (isPost(request)) {
                    if (inside.incrementAndGet() > 1 && hangs) {
                        Thread.sleep(Long.MAX_VALUE);
                    }
                    count.incrementAndGet();
                    inside.decrementAndGet();
                }
                return ifRead(request, "{\"count\": " + count + "}");
            };
        });
    }

    /** A store that refuses a stale write. */
    public interface Register {
        int get();

        boolean putIfEqual(int expected, int value);
    }

    private static final class FakeRegister implements Register {
        private int stored;

        @Override
        public int get() {
            return stored;
        }

        @Override
        public boolean putIfEqual(int expected, int value) {
            boolean isCurrent = stored == expected;
            stored = isCurrent ? value : stored;
            return isCurrent;
        }
    }

    /** Repeats a write to a fake until that accepts it. */
    public static Scenario retrying() {
        var register = Scenario.fake(Register.class, FakeRegister::new);
        return service(COUNTER, () -> request -> {
            Register store = register.client();
            boolean isDone = !isPost(request);
            while (!isDone) {
                int old = store.get();
                Thread.sleep(1);
                isDone = store.putIfEqual(old, old + 1);
            }
            return ifRead(request, "{\"count\": " + store.get() + "}");
        }).uses(register);
    }

    /** Sells five seats, which all trials in one execution share. Only the last seat can be sold twice. */
    public static Scenario seats(Setup setup) {
        boolean locks = !setup.bug("mistake", "the check and the sale are not atomic");
        return service(COUNTER, () -> {
            Queue<String> sold = new ConcurrentLinkedQueue<>();
            return request -> {
                synchronized (locks ? sold : new Object()) {
                    if (isPost(request) && sold.size() >= 5) {
                        return HttpURLConnection.HTTP_CONFLICT;
                    }
                    if (isPost(request)) {
                        sold.add("{\"guest\": \"ann\"}");
                    }
                    return sold.toString();
                }
            };
        });
    }

    /** Fails on its second write, as an insert does on a duplicate key. */
    public static Scenario writesOnce() {
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> isPost(request) && !count.compareAndSet(0, 1)
                    ? (Object) HttpURLConnection.HTTP_INTERNAL_ERROR
                    : "{\"count\": " + count + "}";
        });
    }

    /** Fails on a write while another one is running. */
    public static Scenario writesAlone() {
        return service(COUNTER, () -> {
            AtomicInteger writers = new AtomicInteger();
            AtomicInteger count = new AtomicInteger();
            return request -> {
                if (isPost(request)) {
                    if (!writers.compareAndSet(0, 1)) {
                        return HttpURLConnection.HTTP_INTERNAL_ERROR;
                    }
                    count.incrementAndGet();
                    writers.set(0);
                }
                return ifRead(request, "{\"count\": " + count + "}");
            };
        });
    }

    /** Has a bug in its only read. */
    public static Scenario broken() {
        return service(COUNTER, () -> request -> isPost(request) ? "{}" : Integer.parseInt("many"));
    }

    /** Refuses its write in every other minute, so that equal serial runs disagree. */
    public static Scenario moody() {
        return service(COUNTER, () -> request -> {
            boolean isOddMinute = TimeUnit.MILLISECONDS.toMinutes(System.currentTimeMillis()) % 2 == 1;
            return isPost(request) && isOddMinute ? (Object) HttpURLConnection.HTTP_CONFLICT : "{}";
        });
    }

    /** Counts its reads, and shows that number. */
    public static Scenario countsReads() {
        return service("requests/views.http", () -> {
            AtomicInteger views = new AtomicInteger();
            return request -> "{\"views\": " + views.incrementAndGet() + "}";
        });
    }

    /** Has two unrelated mistakes: it cannot start after a crash, and its read changes what is read. */
    public static Scenario startsOnce() {
        return service(COUNTER, () -> {
            Files.createFile(FILE);
            AtomicInteger count = new AtomicInteger();
            return request -> "{\"count\": " + count.incrementAndGet() + "}";
        }).tolerates(Fault.CRASH);
    }

    /** A broken counter that needs a token from an issuer. The token expires while a difference has time to heal. */
    public static Scenario guarded() {
        return service("requests/guarded.http", () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> {
                String payload = request.getRequestHeaders().getFirst("Authorization").split("\\.")[1];
                String claims = new String(Base64.getUrlDecoder().decode(payload), UTF_8);
                if (Long.parseLong(claims.replaceAll(".* |}", "")) < Instant.now().getEpochSecond()) {
                    return HttpURLConnection.HTTP_UNAUTHORIZED;
                }
                if (isPost(request)) {
                    int old = count.get();
                    count.set(old + 1);
                }
                return ifRead(request, "{\"count\": " + count + "}");
            };
        }).uses(TokenIssuer.at("http://issuer:8080"));
    }

    /** Has a worker that cannot get past what a crash has left behind, and only logs that. */
    public static Scenario stuckWorker(Setup setup) {
        boolean cleansUp = !setup.bug("mistake", "the lock file of a crashed process is never removed");
        return Scenario.processes(1, () -> {
            serve(request -> "{}");
            if (cleansUp) {
                Files.deleteIfExists(FILE);
            }
            while (!tryLock()) {
                Thread.sleep(10_000);
            }
        }).clientsSend(random -> "GET /health").tolerates(Fault.CRASH);
    }

    private static boolean tryLock() {
        try {
            Files.createFile(FILE);
            return true;
        } catch (IOException locked) {
            locked.printStackTrace();
            return false;
        }
    }

    interface Startup {
        Handler start() throws IOException;
    }

    static ProcessScenario service(String requests, Startup startup) {
        return Scenario.processes(1, () -> serve(startup.start())).requests(requests);
    }

    static boolean isPost(HttpExchange request) {
        return request.getRequestMethod().equals("POST");
    }

    private static void serve(Handler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            Object result = resultOf(handler, exchange);
            byte[] body = (result instanceof String text ? text : "{}").getBytes(UTF_8);
            exchange.sendResponseHeaders(result instanceof Integer status ? status : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Returns the reply to a read. A write gets none of it, because it could include the effect of another write. */
    static String ifRead(HttpExchange request, String body) {
        return isPost(request) ? "{}" : body;
    }

    private static Object resultOf(Handler handler, HttpExchange request) {
        try {
            return handler.handle(request);
        } catch (Exception e) {
            e.printStackTrace();
            return HttpURLConnection.HTTP_INTERNAL_ERROR;
        }
    }

    /** A shop that asks its warehouse before it takes the last item. */
    public static Scenario shop(Setup setup) {
        boolean checksAgain = !setup.bug("mistake", "the warehouse trusts the shop");
        var warehouse = node("warehouse", context -> new Warehouse(checksAgain))
                .state(actor -> new Stock(actor.left));
        var shop = node("shop", context -> new Shop(context.ref("warehouse")));
        return Scenario.of(shop, warehouse).commandsInOrder(shop, client -> "buy");
    }

    private record Stock(int left) {}

    private static final class Warehouse extends AbstractActor {
        private final boolean checksAgain;
        private int left = 1;

        Warehouse(boolean checksAgain) {
            this.checksAgain = checksAgain;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("count", count -> getSender().tell(left, getSelf()))
                    .matchEquals("take", take -> left > 0 || !checksAgain, take -> left--)
                    .matchEquals("take", take -> {}).build();
        }
    }

    private static final class Shop extends AbstractActor {
        private final ActorRef warehouse;

        Shop(ActorRef warehouse) {
            this.warehouse = warehouse;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("buy", buy -> warehouse.tell("count", getSelf()))
                    .match(Integer.class, left -> left > 0, left -> warehouse.tell("take", getSelf()))
                    .match(Integer.class, soldOut -> {}).build();
        }
    }
}
