package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.echo;
import static dev.heddle.conformance.akka.Reactions.props;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.twice;

import akka.actor.ActorRef;
import akka.dispatch.Dispatchers;
import akka.pattern.Patterns;
import akka.routing.BalancingPool;
import akka.testkit.CallingThreadDispatcher;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.Reactions;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import scala.concurrent.Await;
import scala.concurrent.duration.FiniteDuration;

/** Dispatcher threads: how many there are, and what happens if they all block. */
final class DispatcherSizes {
    private static final String POOL = """
            own { type = Dispatcher, executor = thread-pool-executor }
            own.thread-pool-executor.fixed-pool-size =\s""";
    private static final String FORK_JOIN_OF_ONE = """
            own { type = Dispatcher, fork-join-executor { parallelism-min = 1, parallelism-max = 1 } }""";
    private static final String PINNED = "own { type = PinnedDispatcher, executor = thread-pool-executor }";

    private DispatcherSizes() {}

    private static ActorRef onOwn(Host host, Reactions.Handler handler) {
        return host.actor(props(handler).withDispatcher("own"));
    }

    /**
     * Blocks actors on a dispatcher, and asks another actor on the same dispatcher. Returns the reply or the failure.
     */
    private static Object askBesideBlocked(Host host, String dispatcher, int blocked, Duration timeout)
            throws Exception {
        CountDownLatch busy = new CountDownLatch(blocked);
        CountDownLatch release = new CountDownLatch(1);
        for (int i = 0; i < blocked; i++) {
            tell(host.actor(props((context, message) -> {
                busy.countDown();
                release.await();
            }).withDispatcher(dispatcher)), "block");
        }
        busy.await();
        Object result = valueOrFailure(Patterns.ask(host.actor(echo().withDispatcher(dispatcher)), "answer", timeout));
        release.countDown();
        return result;
    }

    @Allows(value = "AskTimeoutException", config = POOL + 2)
    static Object allThreadsBlocked(Host host) throws Exception {
        return askBesideBlocked(host, "own", 2, Duration.ofMillis(100));
    }

    @Allows(value = "answer", config = POOL + 3)
    static Object oneThreadLeft(Host host) throws Exception {
        return askBesideBlocked(host, "own", 2, PATIENCE);
    }

    /** The default dispatcher has at least eight threads. */
    @Allows("answer")
    static Object defaultDispatcher(Host host) throws Exception {
        return askBesideBlocked(host, Dispatchers.DefaultDispatcherId(), 4, PATIENCE);
    }

    /** The dispatcher for blocking work has 16 threads. */
    @Allows("AskTimeoutException")
    static Object blockingDispatcher(Host host) throws Exception {
        return askBesideBlocked(host, Dispatchers.DefaultBlockingDispatcherId(), 16, Duration.ofMillis(100));
    }

    @Allows(value = "answer", config = PINNED)
    static Object pinnedActorsHaveOwnThreads(Host host) throws Exception {
        return askBesideBlocked(host, "own", 3, PATIENCE);
    }

    /** A fork-join pool does not add a thread to compensate for one that is blocked on a latch. */
    @Allows(value = "AskTimeoutException", config = FORK_JOIN_OF_ONE)
    static Object forkJoinBlocked(Host host) throws Exception {
        return askBesideBlocked(host, "own", 1, Duration.ofMillis(100));
    }

    /** Scala's {@code Await} tells a fork-join pool that it is about to block, and the pool adds a thread. */
    @Allows(value = "answer", config = FORK_JOIN_OF_ONE)
    static Object forkJoinWithAwait(Host host) throws Exception {
        ActorRef echo = host.actor(echo().withDispatcher("own"));
        return answer(onOwn(host, (context, message) -> reply(context, Await.result(
                Patterns.ask(echo, message, PATIENCE.toMillis()), FiniteDuration.apply(10, TimeUnit.SECONDS)))),
                "answer");
    }

    /** A task waits for a second task, which needs the only thread. */
    @Allows(value = "TimeoutException", config = POOL + 1)
    static Object taskWaitsForOwnPool(Host host) throws Exception {
        Executor pool = host.system().dispatchers().lookup("own");
        return await(CompletableFuture.supplyAsync(() -> {
            try {
                return CompletableFuture.supplyAsync(() -> "inner", pool).get(50, TimeUnit.MILLISECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                return e.getClass().getSimpleName();
            }
        }, pool));
    }

    private static Object handlersOfTwoActors(Host host) throws Exception {
        Events events = new Events();
        for (int i = 0; i < 2; i++) {
            tell(onOwn(host, (context, message) -> {
                events.add("begin");
                compute();
                events.add("end");
            }), "go");
        }
        return events.inOrder(4);
    }

    @Allows(value = "begin end begin end", config = POOL + 1)
    static Object oneThreadNeverOverlaps(Host host) throws Exception {
        return handlersOfTwoActors(host);
    }

    @Allows(value = {"begin begin end end", "begin end begin end"}, config = POOL + 2)
    static Object twoThreadsOverlap(Host host) throws Exception {
        return handlersOfTwoActors(host);
    }

    @Allows("begin end begin end")
    static Object oneActorNeverOverlaps(Host host) throws Exception {
        Events events = new Events();
        ActorRef sleeper = host.actor((context, message) -> {
            events.add("begin");
            Thread.sleep(5);
            events.add("end");
        });
        twice(() -> tell(sleeper, "go"));
        return events.inOrder(4);
    }

    /** Fills the mailboxes of two actors while occupying their only thread. */
    private static Object twoFullMailboxes(Host host) throws Exception {
        Events events = new Events();
        tell(onOwn(host, (context, message) -> {
            tell(context.actorOf(events.recorder().withDispatcher("own")), "a", "a");
            tell(context.actorOf(events.recorder().withDispatcher("own")), "b", "b");
        }), "go");
        return events.inOrder(4);
    }

    @Allows(value = "a b a b", config = POOL + "1, own.throughput = 1")
    static Object throughputOfOne(Host host) throws Exception {
        return twoFullMailboxes(host);
    }

    @Allows(value = "a a b b", config = POOL + "1, own.throughput = 5")
    static Object throughputOfFive(Host host) throws Exception {
        return twoFullMailboxes(host);
    }

    @Allows("handled returned")
    static Object callingThread(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor((context, message) -> {
            tell(context.actorOf(events.recorder().withDispatcher(CallingThreadDispatcher.Id())), "handled");
            events.add("returned");
        }), "go");
        return events.inOrder(2);
    }

    /** The routees share one mailbox, so no message waits for a routee that is blocked. */
    @Allows("1 2 3")
    static Object balancingPool(Host host) throws Exception {
        Events events = new Events();
        CountDownLatch release = new CountDownLatch(1);
        tell(host.actor(new BalancingPool(2).props(props((context, message) -> {
            if (message.equals("block")) {
                release.await();
            } else {
                events.add(message);
            }
        }))), "block", 1, 2, 3);
        String handled = events.sorted(3);
        release.countDown();
        return handled;
    }

    /** Sets a thread-local in one message handler, and reads it in the next. */
    private static Object threadLocalOfActor(Host host, String dispatcher) throws Exception {
        ThreadLocal<Object> local = ThreadLocal.withInitial(() -> "lost");
        ActorRef actor = host.actor(props((context, message) -> {
            reply(context, local.get());
            local.set("kept");
        }).withDispatcher(dispatcher));
        answer(actor, "first");
        tell(host.actor((context, message) -> compute()), "occupy a thread");
        return answer(actor, "second");
    }

    @Allows({"kept", "lost"})
    static Object actorChangesThread(Host host) throws Exception {
        return threadLocalOfActor(host, Dispatchers.DefaultDispatcherId());
    }

    @Allows(value = "kept", config = PINNED)
    static Object pinnedActorKeepsThread(Host host) throws Exception {
        return threadLocalOfActor(host, "own");
    }

    /** Uses memory in a message handler that the previous handler has confined to its thread. */
    @SuppressWarnings("MustBeClosedChecker") // Only the owner could close the arena, and no handler can choose it.
    private static Object confinedMemoryOfActor(Host host, String dispatcher) throws Exception {
        AtomicReference<MemorySegment> memory = new AtomicReference<>();
        ActorRef actor = host.actor(props((context, message) -> {
            if (memory.get() == null) {
                memory.set(Arena.ofConfined().allocate(1));
            }
            reply(context, memory.get().isAccessibleBy(Thread.currentThread()) ? "usable" : "of another thread");
        }).withDispatcher(dispatcher));
        answer(actor, "first");
        tell(host.actor((context, message) -> compute()), "occupy a thread");
        return answer(actor, "second");
    }

    @Allows({"usable", "of another thread"})
    static Object actorLosesConfinedMemory(Host host) throws Exception {
        return confinedMemoryOfActor(host, Dispatchers.DefaultDispatcherId());
    }

    @Allows(value = "usable", config = PINNED)
    static Object pinnedActorKeepsConfinedMemory(Host host) throws Exception {
        return confinedMemoryOfActor(host, "own");
    }

    @Allows(value = "true true", config = PINNED)
    static Object idleThreadStaysAlive(Host host) throws Exception {
        CompletableFuture<Thread> seen = new CompletableFuture<>();
        ActorRef actor = host.actor(props((context, message) -> {
            seen.complete(Thread.currentThread());
            reply(context, Thread.currentThread().getName());
        }).withDispatcher("own"));
        Object name = answer(actor, "name");
        return seen.get().isAlive() + " " + seen.get().getName().equals(name);
    }
}
