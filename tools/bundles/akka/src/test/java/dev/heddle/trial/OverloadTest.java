package dev.heddle.trial;

import static dev.heddle.api.akka.Actors.node;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.Status;
import akka.pattern.Patterns;
import akka.pattern.StatusReply;
import akka.stream.Materializer;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceQueueWithComplete;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actors that pass their requests to a store one at a time, and keep the others in different places. */
@Tag("long")
class OverloadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    interface Store {
        CompletionStage<String> read();
    }

    interface BlockingStore {
        String read();
    }

    private static final class Stashing extends AbstractActorWithStash {
        private final Store store;

        Stashing(Store store) {
            this.store = store;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("get", get -> {
                Patterns.pipe(store.read(), getContext().getDispatcher()).to(getSelf(), getSender());
                getContext().become(receiveBuilder().matchEquals("get", next -> stash()).matchAny(value -> {
                    getSender().tell(value, getSelf());
                    getContext().unbecome();
                    unstash();
                }).build(), false);
            }).build();
        }
    }

    private static final class Queueing extends AbstractActor {
        private final Queue<ActorRef> clients = new ArrayDeque<>();
        private final Store store;
        private final int limit;

        Queueing(Store store, int limit) {
            this.store = store;
            this.limit = limit;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("get", get -> clients.size() == limit, get -> {
                getSender().tell("busy", getSelf());
            }).matchEquals("get", get -> {
                clients.add(getSender());
                readIf(clients.size() == 1);
            }).matchAny(value -> {
                clients.remove().tell(value, getSelf());
                readIf(!clients.isEmpty());
            }).build();
        }

        private void readIf(boolean isDue) {
            if (isDue) {
                Patterns.pipe(store.read(), getContext().getDispatcher()).to(getSelf());
            }
        }
    }

    private static final class Streaming extends AbstractActor {
        private final SourceQueueWithComplete<ActorRef> clients;

        Streaming(Store store) {
            clients = Source.<ActorRef>queue(1_000, OverflowStrategy.dropHead())
                    .mapAsync(1, client -> store.read().thenApply(value -> {
                        client.tell(value, ActorRef.noSender());
                        return value;
                    })).to(Sink.ignore()).run(Materializer.createMaterializer(getContext()));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(get -> clients.offer(getSender())).build();
        }
    }

    private static final class ReadingOrNot extends AbstractActor {
        private final Store store;

        ReadingOrNot(Store store) {
            this.store = store;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("get",
                            get -> Patterns.pipe(store.read(), getContext().getDispatcher()).to(getSender()))
                    .matchEquals("ping", ping -> getSender().tell("pong", getSelf())).build();
        }
    }

    private static final class Blocking extends AbstractActor {
        private final BlockingStore store;

        Blocking(BlockingStore store) {
            this.store = store;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(get -> getSender().tell(store.read(), getSelf())).build();
        }
    }

    /** Polls faster than a slow store answers. It gives up after more slow calls in a row than single faults cause. */
    private static final class Polling extends AbstractActorWithTimers {
        private final BlockingStore store;
        private int slowCalls;

        Polling(BlockingStore store) {
            this.store = store;
            getTimers().startTimerAtFixedRate("poll", "poll", Duration.ofMillis(200));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(poll -> {
                long beginNanos = System.nanoTime();
                store.read();
                slowCalls = System.nanoTime() - beginNanos > Duration.ofMillis(500).toNanos() ? slowCalls + 1 : 0;
            }).build();
        }
    }

    /** Serves all requests, or none. */
    private static final class Moody extends AbstractActor {
        private final boolean serves;

        Moody(boolean serves) {
            this.serves = serves;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(get -> getSender().tell(serves ? "value" : "busy", getSelf())).build();
        }
    }

    /** Answers each request with the next reply of a supplier. */
    private static final class Replying extends AbstractActor {
        private final Supplier<Object> replies;

        Replying(Supplier<Object> replies) {
            this.replies = replies;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(get -> getSender().tell(replies.get(), getSelf())).build();
        }
    }

    /** The store serves a little over three requests a second. */
    private static Scenario reading(Function<Store, Props> desk) {
        var store = Scenario.fake(Store.class, () -> () -> CompletableFuture.completedFuture("value"))
                .serviceTime(Duration.ofMillis(300));
        return Scenario.of(node("desk", n -> desk.apply(n.use(store)))).clientsSend(rng -> "get")
                .tolerates(Fault.SLOW_SERVICE);
    }

    private static Scenario queueing(int limit) {
        return reading(store -> Props.create(Queueing.class, () -> new Queueing(store, limit)));
    }

    private static Scenario blocking() {
        var store = Scenario.fake(BlockingStore.class, () -> () -> "value").serviceTime(Duration.ofMillis(300));
        return Scenario.of(node("desk", n -> new Blocking(n.use(store)))).clientsSend(rng -> "get")
                .tolerates(Fault.SLOW_SERVICE);
    }

    private static Scenario underLoad(Scenario scenario) {
        return scenario.load(2).check(Property.recoversUnderLoad(Duration.ofSeconds(10), TIMEOUT));
    }

    private static void assertEnds(ScenarioSupplier scenario, String... facts) {
        String message = assertThrows(Throwable.class, () -> Heddle.settings().executions(1).fuzz(scenario))
                .getMessage().replaceAll("\\s+", " ");
        for (String fact : facts) {
            assertTrue(message.contains(fact), fact + " is missing in: " + message);
        }
    }

    @Test
    void namesAStash() {
        assertEnds(() -> underLoad(reading(store -> Props.create(Stashing.class, () -> new Stashing(store)))),
                "recovers-under-load violated", "the stash of desk grows",
                "(all get)");
    }

    @Test
    void namesTheApplicationsOwnQueue() {
        assertEnds(() -> underLoad(queueing(Integer.MAX_VALUE)),
                "the ArrayDeque clients on desk grows", "It passes if the load is only 1 request a second");
    }

    @Test
    void namesAStreamBuffer() {
        assertEnds(() -> underLoad(reading(store -> Props.create(Streaming.class, () -> new Streaming(store)))),
                "a stream buffer of desk");
    }

    @Test
    void namesAMailboxAndTheLineThatHoldsItUp() {
        assertEnds(() -> underLoad(blocking()), "the mailbox of desk grows", "is blocked at OverloadTest.java");
    }

    @Test
    void aPeerStaysSlowWithoutALoadAndTheBacklogIsExplained() {
        String message = assertThrows(AssertionError.class, () -> Heddle.settings().executions(50).fuzz(() -> {
            var store = Scenario.fake(BlockingStore.class, () -> () -> "value").serviceTime(Duration.ofMillis(1));
            var poller = node("poller", n -> new Polling(n.use(store)));
            return Scenario.of(poller).runsFor(Duration.ofSeconds(90)).tolerates(Fault.SLOW_SERVICE)
                    .never("gives-up", s -> s.of(poller).slowCalls > 15);
        })).getMessage().replaceAll("\\s+", " ");

        assertTrue(message.contains("BlockingStore answers each call"), message);
        assertTrue(message.contains("Backlog: the mailbox of poller grows") && message.contains("(all poll)"), message);
    }

    private static Scenario downAfterRestart() {
        var starts = Scenario.fake(IntSupplier.class, () -> new AtomicInteger()::incrementAndGet);
        return Scenario.of(node("desk", n -> new Moody(n.use(starts).getAsInt() == 1))).clientsSend(rng -> "get")
                .tolerates(Fault.CRASH).load(2);
    }

    /** Tells Heddle what it cannot learn, if the system is busy even without faults. */
    private static Scenario neverBusy(Scenario scenario) {
        return scenario.check(
                Property.recoversUnderLoad(Duration.ofMinutes(2), Duration.ofSeconds(5),
                        reply -> !reply.equals("busy")));
    }

    private static Scenario alwaysDown() {
        return neverBusy(Scenario.of(node("desk", n -> new Moody(false))).clientsSend(rng -> "get").load(2));
    }

    @Test
    void findsASystemThatStaysDownAfterARestart() {
        assertEnds(OverloadTest::downAfterRestart, "recovers-under-load violated", "most others get busy",
                "desk crashes");
    }

    /** @param reply takes the number of the desk's start and that of the request, both from 1 and across restarts */
    private static Scenario replying(BiFunction<Integer, Integer, Object> reply) {
        var starts = Scenario.fake(IntSupplier.class, () -> new AtomicInteger()::incrementAndGet);
        var requests = Scenario.fake(IntSupplier.class, () -> new AtomicInteger()::incrementAndGet);
        return Scenario.of(node("desk", n -> {
            int start = n.use(starts).getAsInt();
            IntSupplier request = n.use(requests);
            return new Replying(() -> reply.apply(start, request.getAsInt()));
        })).clientsSend(rng -> "get").tolerates(Fault.CRASH).load(4);
    }

    @Test
    void aRefusalThatAlsoOccursWithoutFaultsIsNormal() {
        Heddle.settings().executions(3).fuzz(() -> replying(
                (start, request) -> request % 4 == 0 ? StatusReply.error("rejected") : StatusReply.success(request)));
    }

    @Test
    void soIsAQuickException() {
        Heddle.settings().executions(3).fuzz(() -> replying(
                (start, request) -> request % 4 == 0 ? new Status.Failure(new IllegalArgumentException()) : "paid"));
    }

    @Test
    void soIsAReplyThatTakesOverInTimeAnyway() {
        Heddle.settings().executions(3)
                .fuzz(() -> replying((start, request) -> request > 100 ? "unavailable" : "reserved"));
    }

    @Test
    void aNewKindOfReplyIsNotNormalWhateverItsName() {
        assertEnds(() -> replying((start, request) -> start == 1 ? "value" : "later"), "recovers-under-load violated",
                "most others get later");
    }

    @Test
    void aNormalRefusalMustNotTakeOver() {
        assertEnds(() -> replying((start, request) -> start > 1 || request % 4 == 0 ? StatusReply.error("no") : "paid"),
                "recovers-under-load violated");
    }

    @Test
    void aSystemThatWasDownBeforeTheFaultHasNotRecovered(@TempDir Path directory) throws IOException {
        Path schedule = Files.writeString(directory.resolve("down.schedule"), """
                heddle-schedule 2
                target: %s#alwaysDown
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated

                at 0s load 2/s for 300s
                at 40s crash desk
                at 41s recovery-phase 120s
                """.formatted(OverloadTest.class.getName()));

        String message = assertThrows(Throwable.class,
                () -> Heddle.settings().schedule(schedule).fuzz(OverloadTest::alwaysDown)).getMessage();

        assertTrue(message.contains("too high even without a fault"), message);
    }

    @Test
    void twoFakesOfOneInterfaceHaveTheirOwnCapacity() {
        Heddle.settings().executions(1).faults().fuzz(() -> {
            var fast = Scenario.fake(BlockingStore.class, () -> () -> "value").serviceTime(Duration.ofMillis(1));
            Scenario.fake(BlockingStore.class, () -> () -> "value").serviceTime(Duration.ofSeconds(10));
            return Scenario.of(node("desk", n -> new Blocking(n.use(fast)))).clientsSend(rng -> "get").load(2);
        });
    }

    @Test
    void sheddingLoadIsCorrect() {
        Heddle.settings().executions(5).fuzz(() -> underLoad(queueing(3)));
    }

    @Test
    void aLoadThatIsTooHighIsNoViolation() {
        assertEnds(() -> neverBusy(queueing(3).load(10)), "too high even without a fault",
                "most others get busy");
    }

    @Test
    void aSlowlyGrowingBacklogShowsThatTheLoadIsTooHigh() {
        assertEnds(() -> blocking().load(4).check(Property.recoversUnderLoad(TIMEOUT, Duration.ofSeconds(30))),
                "too high even without a fault", "the mean latency grows");
    }

    @Test
    void aMixOfQuickAndSlowRequestsIsNoGrowingBacklog() {
        for (int seed = 1; seed <= 6; seed++) {
            Heddle.settings().seed(seed).executions(1).fuzz(() -> {
                var store = Scenario.fake(Store.class, () -> () -> CompletableFuture.completedFuture("value"))
                        .serviceTime(Duration.ofMillis(400));
                return Scenario.of(node("desk", n -> new ReadingOrNot(n.use(store))))
                        .clientsSend(rng -> "get", rng -> "ping").load(10).tolerates(Fault.SLOW_SERVICE);
            });
        }
    }

    @Test
    void thePropertyDoesNotPassWithoutAFault() {
        String message = assertThrows(Throwable.class,
                () -> Heddle.settings().executions(1).faults().fuzz(() -> underLoad(blocking()))).getMessage();

        assertTrue(message.contains("recovers-under-load was never checked"), message);
    }
}
