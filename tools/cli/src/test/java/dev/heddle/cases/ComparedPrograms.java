package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;
import static dev.heddle.api.akka.Actors.ref;
import static dev.heddle.cases.ListedServices.COUNTER;
import static dev.heddle.cases.ListedServices.ifRead;
import static dev.heddle.cases.ListedServices.isPost;
import static dev.heddle.cases.ListedServices.service;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.pattern.Patterns;
import com.sun.net.httpserver.HttpExchange;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/** Programs whose verdicts depend on an exact comparison with serial runs. The bug {@code mistake} breaks them. */
public final class ComparedPrograms {
    private static final String MISTAKE = "mistake";

    private ComparedPrograms() {}

    private static String lastWordOf(HttpExchange request) {
        return request.getRequestURI().getPath().replaceFirst(".*/", "");
    }

    /** Counts correctly, but may tell two callers the same number. */
    public static Scenario tickets(Setup setup) {
        boolean readsAgain = setup.bug(MISTAKE, "the reply has the latest number");
        return service(COUNTER, () -> {
            AtomicInteger last = new AtomicInteger();
            return request -> {
                int own = isPost(request) ? last.incrementAndGet() : last.get();
                return "{\"number\": " + (readsAgain ? last.get() : own) + "}";
            };
        });
    }

    /** Keeps one of two doctors on call. In the list's order, the second request is refused. */
    public static Scenario doctors(Setup setup) {
        boolean locksEach = setup.bug(MISTAKE, "each doctor has a lock of their own");
        return service("requests/doctors.http", () -> {
            Set<String> onCall = new ConcurrentSkipListSet<>(Set.of("ann", "bob"));
            Map<String, Object> locks = Map.of("ann", new Object(), "bob", new Object());
            AtomicInteger present = new AtomicInteger(2);
            return request -> {
                if (!isPost(request)) {
                    return "{\"onCall\": \"" + onCall + "\"}";
                }
                synchronized (locksEach ? locks.get(lastWordOf(request)) : onCall) {
                    if (present.get() < 2) {
                        return HttpURLConnection.HTTP_CONFLICT;
                    }
                    present.decrementAndGet();
                    onCall.remove(lastWordOf(request));
                    return "{}";
                }
            };
        });
    }

    /** Shows its items in XML, beside the time. A cleared shelf looks like a new one. */
    public static Scenario shelf(Setup setup) {
        boolean storesClearing = !setup.bug(MISTAKE, "the shelf is cleared only in memory");
        Path file = Path.of("shelf");
        return service("requests/shelf.http", () -> {
            Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            int[] items = {(int) Files.size(file)};
            return request -> {
                synchronized (items) {
                    boolean adds = lastWordOf(request).equals("add");
                    if (isPost(request)) {
                        items[0] = adds ? items[0] + 3 : 0;
                    }
                    if (isPost(request) && (adds || storesClearing)) {
                        try (RandomAccessFile stored = new RandomAccessFile(file.toFile(), "rw")) {
                            stored.setLength(items[0]);
                            stored.getFD().sync();
                        }
                    }
                    return "<shelf><items>" + items[0] + "</items><at>" + System.currentTimeMillis() + "</at></shelf>";
                }
            };
        }).tolerates(Fault.CRASH);
    }

    /** Keeps its count as the length of a file. */
    public static Scenario unsynced(Setup setup) {
        return countingInFile(!setup.bug(MISTAKE, "the file is not synced"), true);
    }

    /** Counts correctly in memory, but may overwrite the file with an older count. */
    public static Scenario overwritten(Setup setup) {
        return countingInFile(true, !setup.bug(MISTAKE, "the file is written outside of the lock"));
    }

    private static Scenario countingInFile(boolean syncs, boolean locks) {
        Path file = Path.of("count");
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger(Files.exists(file) ? (int) Files.size(file) : 0);
            AtomicInteger writes = new AtomicInteger();
            return request -> {
                synchronized (locks ? count : new Object()) {
                    if (isPost(request)) {
                        int own = count.incrementAndGet();
                        // This is a point at which the request can be held.
                        writes.incrementAndGet();
                        try (RandomAccessFile stored = new RandomAccessFile(file.toFile(), "rw")) {
                            stored.setLength(own);
                            if (syncs) {
                                stored.getFD().sync();
                            }
                        }
                    }
                    return ifRead(request, "{\"count\": " + count + "}");
                }
            };
        }).tolerates(Fault.CRASH);
    }

    /** Has no GET. Only the reply to another POST shows what an increment has done. */
    public static Scenario rpc(Setup setup) {
        boolean readsThenWrites = setup.bug(MISTAKE, "the increment is not atomic");
        return service("requests/rpc.http", () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> {
                if (lastWordOf(request).equals("count")) {
                    return "{\"count\": " + count + "}";
                }
                if (readsThenWrites) {
                    count.set(count.get() + 1);
                } else {
                    count.incrementAndGet();
                }
                return "{}";
            };
        });
    }

    /** Lists its purge last, where it would destroy the evidence if it were the first probe. */
    public static Scenario purgedLast(Setup setup) {
        boolean forgetsPurge = setup.bug(MISTAKE, "the queue is purged only in memory");
        return queue("requests/purged-last.http", operation -> !forgetsPurge || !operation.equals("purge"));
    }

    /** Lists its only query after a purge, which hides whether the message before has survived a restart. */
    public static Scenario countedLast(Setup setup) {
        boolean forgetsMessage = setup.bug(MISTAKE, "a message is added only in memory");
        return queue("requests/counted-last.http", operation -> !forgetsMessage || !operation.equals("send"));
    }

    /** Returns a queue that has no GET, and that gives each reply the same envelope. */
    private static Scenario queue(String requests, Predicate<String> isStored) {
        Path file = Path.of("queue");
        return service(requests, () -> {
            int[] messages = {Files.exists(file) ? (int) Files.size(file) : 0};
            return request -> {
                String operation = lastWordOf(request);
                synchronized (messages) {
                    if (operation.equals("count")) {
                        return "{\"api\": \"v1\", \"status\": \"ok\", \"messages\": " + messages[0] + "}";
                    }
                    messages[0] = operation.equals("send") ? messages[0] + 1 : 0;
                    if (isStored.test(operation)) {
                        try (RandomAccessFile stored = new RandomAccessFile(file.toFile(), "rw")) {
                            stored.setLength(messages[0]);
                            stored.getFD().sync();
                        }
                    }
                    return "{\"api\": \"v1\", \"status\": \"ok\"}";
                }
            };
        }).tolerates(Fault.CRASH);
    }

    /** Has a list that cleans up after itself, unlike its trials. */
    public static Scenario cleanedUp(Setup setup) {
        return clearedCounter("requests/cleaned-up.http", setup);
    }

    public static Scenario cleanedUpRpc(Setup setup) {
        return clearedCounter("requests/purged-last.http", setup);
    }

    private static Scenario clearedCounter(String requests, Setup setup) {
        boolean readsThenWrites = setup.bug(MISTAKE, "the increment is not atomic");
        return service(requests, () -> {
            AtomicInteger messages = new AtomicInteger();
            // A purge runs alone, so only two increments can meet.
            ReadWriteLock purging = new ReentrantReadWriteLock();
            return request -> {
                String operation = lastWordOf(request);
                Lock lock = operation.equals("purge") ? purging.writeLock() : purging.readLock();
                lock.lock();
                int old = messages.get();
                if (operation.equals("send")) {
                    messages.updateAndGet(current -> (readsThenWrites ? old : current) + 1);
                } else if (operation.equals("purge")) {
                    messages.set(0);
                }
                lock.unlock();
                return operation.equals("count") ? "{\"messages\": " + old + "}" : "{\"status\": \"ok\"}";
            };
        });
    }

    /** Loses updates where no request can see it. */
    public static Scenario blind() {
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> {
                count.set(count.get() + 1);
                return "{\"ok\": true}";
            };
        });
    }

    /** Counts views inexactly, by design. */
    public static Scenario views(Setup setup) {
        boolean losesLikes = setup.bug(MISTAKE, "the likes are inexact too");
        return service(COUNTER, () -> {
            AtomicInteger views = new AtomicInteger();
            AtomicInteger likes = new AtomicInteger();
            return request -> {
                if (isPost(request)) {
                    int oldLikes = likes.get();
                    views.set(views.get() + 1);
                    likes.updateAndGet(current -> (losesLikes ? oldLikes : current) + 1);
                }
                return ifRead(request, "{\"views\": " + views + ", \"likes\": " + likes + "}");
            };
        });
    }

    public static Scenario viewsIgnored(Setup setup) {
        return ((ProcessScenario) views(setup)).ignoresFields("views");
    }

    /** Tells how long each write took, which is longer if it has to wait. */
    public static Scenario timed() {
        return service(COUNTER, () -> {
            AtomicInteger count = new AtomicInteger();
            return request -> {
                long startNanos = System.nanoTime();
                int own = isPost(request) ? count.incrementAndGet() : count.get();
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                return "{\"count\": " + own + ", \"tookMillis\": " + millis + "}";
            };
        });
    }

    /** Gives one parcel in four to the express courier. */
    public static Scenario couriers() {
        return service(COUNTER, () -> {
            Queue<String> parcels = new ConcurrentLinkedQueue<>();
            return request -> {
                if (isPost(request)) {
                    parcels.add(new Random().nextInt(4) == 0 ? "\"express\"" : "\"post\"");
                }
                return ifRead(request, parcels.toString());
            };
        });
    }

    /** Has a projection that is stuck after a restart. Two quick attempts alternate with a long pause. */
    public static Scenario projection(Setup setup) {
        boolean forgetsView = setup.bug(MISTAKE, "the view is in memory, and its offset in a file");
        Path marker = Path.of("offset");
        return service(COUNTER, () -> {
            boolean isStuck = forgetsView && Files.exists(marker);
            Thread projection = new Thread(() -> {
                for (int attempt = 0; isStuck; attempt++) {
                    new IllegalStateException("no view").printStackTrace();
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(attempt % 2 == 0 ? 20 : 3));
                }
            });
            projection.start();
            return request -> {
                if (isPost(request)) {
                    Files.write(marker, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.SYNC);
                }
                return ifRead(request, "{\"written\": " + Files.exists(marker) + "}");
            };
        }).tolerates(Fault.CRASH);
    }

    record Lookup(ActorRef replyTo) {}

    record Price(int cents) {}

    record Loaded(ActorRef replyTo, int cents) {}

    /** Looks up a price, and counts its misses. With the mistake, it keeps its caller in a field. */
    public static Scenario prices(Setup setup) {
        boolean savesCaller = setup.bug(MISTAKE, "a second caller replaces the first");
        var store = node("store", context -> new Store());
        var cache = node("cache", context -> new Cache(context.ref("store"), savesCaller));
        return Scenario.of(cache, store).commandsInOrder(cache, client -> new Lookup(ref(client)));
    }

    private static final class Store extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Lookup.class, lookup -> getSender().tell(new Loaded(lookup.replyTo, 990), getSelf()))
                    .build();
        }
    }

    private static final class Cache extends AbstractActor {
        private final ActorRef store;
        private final boolean savesCaller;
        private ActorRef caller;
        private int cents;
        private int misses;

        Cache(ActorRef store, boolean savesCaller) {
            this.store = store;
            this.savesCaller = savesCaller;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Lookup.class, hit -> cents > 0, hit -> hit.replyTo.tell(new Price(cents), getSelf()))
                    .match(Lookup.class, miss -> {
                        misses++;
                        caller = miss.replyTo;
                        store.tell(miss, getSelf());
                    }).match(Loaded.class, loaded -> {
                        cents = loaded.cents;
                        (savesCaller ? caller : loaded.replyTo).tell(new Price(cents), getSelf());
                    }).build();
        }
    }

    /** A remote store for the state of one job. */
    public interface JobTable {
        CompletionStage<String> state();

        CompletionStage<String> change(String to);
    }

    private static final class FakeJobTable implements JobTable {
        private String state = "none";

        @Override
        public CompletionStage<String> state() {
            return CompletableFuture.completedFuture(state);
        }

        @Override
        public CompletionStage<String> change(String to) {
            state = to;
            return state();
        }
    }

    /** Polls a table for its job. With the mistake, it cannot abort a job that it has yet to fetch. */
    public static Scenario jobs(Setup setup) {
        boolean needsFetch = setup.bug(MISTAKE, "only a fetched job can be aborted");
        var table = Scenario.fake(JobTable.class, FakeJobTable::new);
        var engine = node("engine", context -> new Engine(context.use(table), needsFetch));
        return Scenario.of(engine).tolerates(Fault.SERVICE)
                .commandsInOrder(engine, client -> "submit", client -> "abort");
    }

    private static final class Engine extends AbstractActorWithTimers {
        private final JobTable table;
        private final boolean needsFetch;
        private boolean isRunning;

        Engine(JobTable table, boolean needsFetch) {
            this.table = table;
            this.needsFetch = needsFetch;
            getTimers().startTimerWithFixedDelay("poll", "poll", Duration.ofSeconds(20));
        }

        @Override
        public Receive createReceive() {
            ActorRef self = getSelf();
            return receiveBuilder().matchEquals("submit", submit -> change("active"))
                    .matchEquals("abort", abort -> isRunning || !needsFetch, abort -> change("aborted"))
                    .matchEquals("abort", abort -> getSender().tell("unknown", self))
                    .matchEquals("poll",
                            poll -> table.state().thenAccept(state -> self.tell(state.equals("active"), self)))
                    .match(Boolean.class, isActive -> isRunning = isActive).build();
        }

        private void change(String state) {
            Patterns.pipe(table.change(state), getContext().getDispatcher()).to(getSender());
        }
    }

    /** A remote store for one number. */
    public interface Ledger {
        CompletionStage<Integer> save(int total);
    }

    record Add(ActorRef replyTo) {}

    record Saved(ActorRef replyTo) {}

    /** Saves its total before it replies, and stashes other commands meanwhile. */
    public static Scenario cart(Setup setup) {
        boolean handlesFailure = !setup.bug(MISTAKE, "a failed save leaves the actor waiting");
        var ledger = Scenario.fake(Ledger.class, () -> (Ledger) CompletableFuture::completedFuture);
        var cart = node("cart", context -> new Cart(context.use(ledger), handlesFailure));
        return Scenario.of(cart).tolerates(Fault.SERVICE)
                .commandsInOrder(cart, client -> new Add(ref(client)), client -> new Lookup(ref(client)));
    }

    private static final class Cart extends AbstractActorWithStash {
        private final Ledger ledger;
        private final boolean handlesFailure;
        private int total;

        Cart(Ledger ledger, boolean handlesFailure) {
            this.ledger = ledger;
            this.handlesFailure = handlesFailure;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Lookup.class, lookup -> lookup.replyTo.tell(new Price(total), getSelf()))
                    .match(Add.class, this::add).build();
        }

        private void add(Add add) {
            ActorRef self = getSelf();
            ledger.save(total + 1).whenComplete((saved, failure) -> {
                if (failure == null || handlesFailure) {
                    self.tell(new Saved(add.replyTo), self);
                }
            });
            getContext().become(receiveBuilder().match(Saved.class, saved -> {
                total++;
                saved.replyTo.tell(new Price(total), self);
                unstashAll();
                getContext().become(createReceive());
            }).matchAny(other -> stash()).build());
        }
    }

    /** The ways in which a worker treats a shipment whose call has failed. */
    private enum Reaction {
        RETRY_LATER,
        DROP,
        DIE
    }

    /** Ships late if the connection breaks, and never if the carrier answers with an error. */
    public static Scenario lateOrDropped() {
        return shipping(Reaction.RETRY_LATER, Reaction.DROP);
    }

    /** Loses one shipment if the connection breaks, and all further ones if the carrier answers with an error. */
    public static Scenario droppedOrDead() {
        return shipping(Reaction.DROP, Reaction.DIE);
    }

    private static Scenario shipping(Reaction toBrokenConnection, Reaction toError) {
        return service(COUNTER, () -> {
            AtomicInteger orders = new AtomicInteger();
            Semaphore queued = new Semaphore(0);
            new Thread(() -> ship(queued, toBrokenConnection, toError)).start();
            return request -> {
                if (isPost(request)) {
                    orders.incrementAndGet();
                    queued.release();
                }
                return ifRead(request, "{\"orders\": " + orders + "}");
            };
        }).uses(HttpService.of("http://carrier:8080", request -> new HttpReply(200, "shipped")))
                .tolerates(Fault.SERVICE, Fault.HTTP_ERROR);
    }

    private static void ship(Semaphore queued, Reaction toBrokenConnection, Reaction toError) {
        while (true) {
            queued.acquireUninterruptibly();
            Optional<Reaction> reaction;
            try {
                reaction = callCarrier() == HttpURLConnection.HTTP_OK ? Optional.empty() : Optional.of(toError);
            } catch (IOException e) {
                reaction = Optional.of(toBrokenConnection);
            }
            if (reaction.equals(Optional.of(Reaction.DIE))) {
                return;
            }
            if (reaction.equals(Optional.of(Reaction.RETRY_LATER))) {
                CompletableFuture.delayedExecutor(9, TimeUnit.MINUTES).execute(queued::release);
            }
        }
    }

    private static int callCarrier() throws IOException {
        var call = (HttpURLConnection) URI.create("http://carrier:8080/shipments").toURL().openConnection();
        try {
            call.setReadTimeout(5_000);
            call.setDoOutput(true);
            call.setFixedLengthStreamingMode(1);
            call.getOutputStream().write('1');
            return call.getResponseCode();
        } finally {
            call.disconnect();
        }
    }
}
