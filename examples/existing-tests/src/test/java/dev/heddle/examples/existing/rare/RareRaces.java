package dev.heddle.examples.existing.rare;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.routing.RoundRobinPool;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.TestActors;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that can all fail. In some, the loser of the race has a long head start, so they fail only on a busy machine.
 * In the others, the window is a few instructions wide, so they hardly ever fail.
 */
class RareRaces {
    private static ActorSystem system;
    private static TestKit probe;
    private static ActorRef echo;

    private final List<ActorRef> started = new ArrayList<>();
    private int counter;
    private volatile List<String> cache;
    private volatile boolean ready;
    private volatile String value;

    @BeforeAll
    static void start() {
        system = ActorSystem.create();
        probe = new TestKit(system);
        echo = system.actorOf(TestActors.echoActorProps(), "echo");
    }

    @AfterAll
    static void stop() {
        TestKit.shutdownActorSystem(system);
    }

    @AfterEach
    void stopActors() {
        started.forEach(system::stop);
    }

    private static final class Worker extends AbstractActor {
        private final Consumer<Object> handler;

        Worker(Runnable onStart, Consumer<Object> handler) {
            this.handler = handler;
            onStart.run();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(handler::accept).build();
        }
    }

    private ActorRef spawn(Props props) {
        started.add(system.actorOf(props));
        return started.get(started.size() - 1);
    }

    private ActorRef worker(Consumer<Object> handler) {
        return spawn(Props.create(Worker.class, () -> new Worker(() -> {}, handler)));
    }

    /** Does unrelated work, which in practice gives other actors enough time. */
    private static void otherWork() {
        for (int i = 0; i < 40; i++) {
            echo.tell(i, probe.getRef());
            probe.expectMsg(i);
        }
    }

    private void twice(Runnable code) throws InterruptedException {
        together(code, code);
    }

    /** Runs each task in an actor, and waits for all of them. */
    private void together(Runnable... pieces) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(pieces.length);
        for (Runnable code : pieces) {
            worker(message -> {
                code.run();
                done.countDown();
            }).tell("go", ActorRef.noSender());
        }
        assertTrue(done.await(3, SECONDS));
    }

    @Test
    void auditEntryIsNotAwaited() {
        List<Object> audit = new CopyOnWriteArrayList<>();
        worker(audit::add).tell("login", ActorRef.noSender());
        otherWork();
        assertEquals(List.of("login"), audit);
    }

    @Test
    void subscriberStartsLate() throws Exception {
        CompletableFuture<Object> event = new CompletableFuture<>();
        ActorRef listener = worker(event::complete);
        spawn(Props.create(Worker.class,
                () -> new Worker(() -> system.getEventStream().subscribe(listener, UUID.class), message -> {})));
        otherWork();
        system.getEventStream().publish(UUID.randomUUID());
        event.get(3, SECONDS);
    }

    @Test
    void nameIsReusedAfterStop() {
        String name = "session-" + UUID.randomUUID();
        system.stop(system.actorOf(Props.empty(), name));
        otherWork();
        started.add(system.actorOf(Props.empty(), name));
    }

    @Test
    void routeesAnswerOutOfOrder() throws InterruptedException {
        BlockingQueue<Object> answers = new LinkedBlockingQueue<>();
        ActorRef pool = spawn(new RoundRobinPool(2).props(
                Props.create(Worker.class, () -> new Worker(() -> {}, answers::add))));
        pool.tell("first", ActorRef.noSender());
        otherWork();
        pool.tell("second", ActorRef.noSender());
        assertEquals("first", answers.poll(3, SECONDS));
    }

    @Test
    void pipedResultIsOvertaken() throws InterruptedException {
        BlockingQueue<Object> handled = new LinkedBlockingQueue<>();
        ActorRef service = worker(handled::add);
        Patterns.pipe(CompletableFuture.supplyAsync(() -> "configuration", system.dispatcher()), system.dispatcher())
                .to(service);
        otherWork();
        service.tell("request", ActorRef.noSender());
        assertEquals("configuration", handled.poll(3, SECONDS));
    }

    @Test
    void streamIsNotAwaited() {
        AtomicInteger sum = new AtomicInteger();
        Source.range(1, 3).runWith(Sink.foreach(sum::addAndGet), system);
        otherWork();
        assertEquals(6, sum.get());
    }

    @Test
    void updateIsLost() throws InterruptedException {
        twice(() -> counter++);
        assertEquals(2, counter);
    }

    @Test
    void cacheIsFilledTwice() throws InterruptedException {
        AtomicInteger loads = new AtomicInteger();
        twice(() -> {
            if (cache == null) {
                cache = List.of();
                loads.incrementAndGet();
            }
        });
        assertEquals(1, loads.get());
    }

    @Test
    void lastSeatIsSoldTwice() throws InterruptedException {
        AtomicInteger seats = new AtomicInteger(1);
        twice(() -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        });
        assertEquals(0, seats.get());
    }

    @Test
    void flagIsSetBeforeValue() throws Exception {
        CompletableFuture<Boolean> halfWritten = new CompletableFuture<>();
        worker(message -> {
            ready = true;
            value = "loaded";
        }).tell("load", ActorRef.noSender());
        worker(message -> halfWritten.complete(ready && value == null)).tell("read", ActorRef.noSender());
        assertFalse(halfWritten.get(3, SECONDS));
    }

    @Test
    void atomicIsReadAndThenSet() throws InterruptedException {
        AtomicInteger visits = new AtomicInteger();
        twice(() -> visits.set(visits.get() + 1));
        assertEquals(2, visits.get());
    }

    @Test
    void nameIsRegisteredTwice() throws InterruptedException {
        Set<String> names = ConcurrentHashMap.newKeySet();
        AtomicInteger accepted = new AtomicInteger();
        twice(() -> {
            if (!names.contains("lobby")) {
                names.add("lobby");
                accepted.incrementAndGet();
            }
        });
        assertEquals(1, accepted.get());
    }

    @Test
    void jobIsTakenTwice() throws InterruptedException {
        Queue<String> jobs = new ConcurrentLinkedQueue<>(List.of("print", "scan"));
        Set<String> done = ConcurrentHashMap.newKeySet();
        twice(() -> {
            String job = jobs.peek();
            jobs.remove(job);
            done.add(job);
        });
        assertEquals(Set.of("print", "scan"), done);
    }

    @Test
    void moneyIsSeenInTransit() throws Exception {
        AtomicInteger checking = new AtomicInteger(10);
        AtomicInteger savings = new AtomicInteger();
        CompletableFuture<Integer> total = new CompletableFuture<>();
        worker(message -> savings.addAndGet(checking.getAndSet(0))).tell("transfer", ActorRef.noSender());
        worker(message -> total.complete(checking.get() + savings.get())).tell("audit", ActorRef.noSender());
        assertEquals(10, total.get(3, SECONDS));
    }

    @Test
    void connectionIsClosedAfterItsCheck() throws Exception {
        value = "connection";
        CompletableFuture<String> used = new CompletableFuture<>();
        worker(message -> used.complete(value == null ? "none" : value)).tell("query", ActorRef.noSender());
        worker(message -> value = null).tell("close", ActorRef.noSender());
        assertNotNull(used.get(3, SECONDS));
    }

    @Test
    void bothLeaveAtOnce() throws InterruptedException {
        AtomicInteger users = new AtomicInteger(2);
        AtomicInteger cleanUps = new AtomicInteger();
        twice(() -> {
            users.decrementAndGet();
            if (users.get() == 0) {
                cleanUps.incrementAndGet();
            }
        });
        assertEquals(1, cleanUps.get());
    }

    @Test
    void wakeUpIsLost() throws InterruptedException {
        AtomicInteger served = new AtomicInteger();
        together(() -> {
            if (ready) {
                served.incrementAndGet();
            } else {
                value = "waiting";
            }
        }, () -> {
            ready = true;
            if (value != null) {
                served.incrementAndGet();
            }
        });
        assertEquals(1, served.get());
    }

    @Test
    void higherBidIsOverwritten() throws InterruptedException {
        together(() -> counter = Math.max(counter, 10), () -> counter = Math.max(counter, 20));
        assertEquals(20, counter);
    }

    @Test
    void changeIsMarkedAsSaved() throws InterruptedException {
        List<String> saved = new CopyOnWriteArrayList<>();
        value = "first";
        together(() -> {
            String snapshot = value;
            ready = true;
            saved.add(snapshot);
        }, () -> {
            value = "second";
            ready = false;
        });
        assertTrue(!ready || saved.contains("second"));
    }
}
