package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.semantics.Races.both;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.start;
import static dev.heddle.conformance.akka.semantics.Races.twice;

import akka.actor.ActorRef;
import akka.pattern.Patterns;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Races on fields and maps, and the ways to prevent them. Thread interleaving alone explains every outcome. */
final class SharedMemory {
    private SharedMemory() {}

    private static final class Counter {
        int count;
        volatile int volatileCount;

        void increment() {
            int before = count;
            compute();
            count = before + 1;
        }

        void incrementVolatile() {
            int before = volatileCount;
            compute();
            volatileCount = before + 1;
        }

        synchronized void incrementSynchronized() {
            increment();
        }
    }

    /** Runs the same work in two actors, and waits for both. */
    private static void inTwoActors(Host host, Runnable work) throws Exception {
        Events done = new Events();
        for (int i = 0; i < 2; i++) {
            tell(host.actor((context, message) -> {
                work.run();
                done.add("done");
            }), "go");
        }
        done.inOrder(2);
    }

    @Allows({"1", "2"})
    static Object futureAndItsActor(Host host) throws Exception {
        Counter counter = new Counter();
        return answer(host.actor((context, message) -> {
            var future = CompletableFuture.runAsync(counter::increment, context.getDispatcher());
            counter.increment();
            Patterns.pipe(future.thenApply(done -> counter.count), context.getDispatcher()).to(context.getSender());
        }), "go");
    }

    @Allows(value = {"1", "2"}, racesOnPurpose = true)
    static Object twoThreads(Host host) throws Exception {
        Counter counter = new Counter();
        twice(counter::increment);
        return counter.count;
    }

    @Allows({"1", "2"})
    static Object volatileField(Host host) throws Exception {
        Counter counter = new Counter();
        twice(counter::incrementVolatile);
        return counter.volatileCount;
    }

    @Allows("2")
    static Object synchronizedMethod(Host host) throws Exception {
        Counter counter = new Counter();
        inTwoActors(host, counter::incrementSynchronized);
        return counter.count;
    }

    /** Synchronizing on two different monitors gives no protection. */
    @Allows(value = {"1", "2"}, racesOnPurpose = true)
    static Object differentMonitors(Host host) throws Exception {
        Counter counter = new Counter();
        both(counter::incrementSynchronized, () -> {
            synchronized (host) {
                counter.increment();
            }
        });
        return counter.count;
    }

    @Allows("2")
    static Object reentrantLock(Host host) throws Exception {
        Counter counter = new Counter();
        Lock lock = new ReentrantLock();
        twice(() -> {
            lock.lock();
            counter.increment();
            lock.unlock();
        });
        return counter.count;
    }

    @Allows({"1", "2"})
    static Object atomicGetThenSet(Host host) throws Exception {
        AtomicInteger count = new AtomicInteger();
        twice(() -> {
            int before = count.get();
            compute();
            count.set(before + 1);
        });
        return count;
    }

    @Allows("2")
    static Object atomicUpdate(Host host) throws Exception {
        AtomicInteger count = new AtomicInteger();
        twice(() -> count.updateAndGet(before -> {
            compute();
            return before + 1;
        }));
        return count;
    }

    @Allows({"sold 1", "sold 2"})
    static Object checkThenActOnMap(Host host) throws Exception {
        Map<String, String> seats = new ConcurrentHashMap<>();
        AtomicInteger sold = new AtomicInteger();
        inTwoActors(host, () -> {
            if (!seats.containsKey("seat")) {
                compute();
                seats.put("seat", "taken");
                sold.incrementAndGet();
            }
        });
        return "sold " + sold;
    }

    @Allows("sold 1")
    static Object computeIfAbsent(Host host) throws Exception {
        Map<String, Integer> seats = new ConcurrentHashMap<>();
        AtomicInteger sold = new AtomicInteger();
        inTwoActors(host, () -> seats.computeIfAbsent("seat", seat -> {
            compute();
            return sold.incrementAndGet();
        }));
        return "sold " + sold;
    }

    /** Each call to a synchronized list is atomic, but two calls are not. */
    @Allows({"[item]", "[item, item]"})
    static Object checkThenActOnSynchronizedList(Host host) throws Exception {
        List<String> list = Collections.synchronizedList(new ArrayList<>());
        twice(() -> {
            if (list.isEmpty()) {
                compute();
                list.add("item");
            }
        });
        return list;
    }

    private static final class Pair {
        volatile int first;
        volatile int second;
    }

    /** The reader sees the fields before, between or after the writes, but never the second write alone. */
    @Allows({"0 0", "1 0", "1 1"})
    static Object halfFinishedUpdate(Host host) throws Exception {
        Pair pair = new Pair();
        start(() -> {
            pair.first = 1;
            compute();
            pair.second = 1;
        });
        compute();
        int second = pair.second;
        return pair.first + " " + second;
    }

    @Allows("1")
    static Object writeBeforeTell(Host host) throws Exception {
        Counter counter = new Counter();
        ActorRef reader = host.actor((context, message) -> reply(context, counter.count));
        counter.increment();
        return answer(reader, "read");
    }

    @Allows({"0", "1"})
    static Object writeAfterTell(Host host) throws Exception {
        Counter counter = new Counter();
        ActorRef reader = host.actor((context, message) -> reply(context, counter.count));
        CompletionStage<Object> seen = Patterns.ask(reader, "read", PATIENCE);
        counter.increment();
        return await(seen);
    }
}
