package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.notBefore;

import akka.actor.ActorRef;
import akka.actor.Props;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import scala.concurrent.Await;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Java and Scala futures. */
final class FutureCallbacks {
    private static final FiniteDuration SCALA_PATIENCE = FiniteDuration.apply(PATIENCE.toSeconds(), TimeUnit.SECONDS);

    private FutureCallbacks() {}

    private static CompletableFuture<String> computed(Host host, String value) {
        return CompletableFuture.supplyAsync(() -> {
            compute();
            return value;
        }, host.system().getDispatcher());
    }

    @Allows("1 2 3")
    static Object chainKeepsOrder(Host host) throws Exception {
        Events events = new Events();
        Executor dispatcher = host.system().getDispatcher();
        CompletableFuture.runAsync(() -> events.add(1), dispatcher)
                .thenRunAsync(() -> events.add(2))
                .thenRunAsync(() -> events.add(3), dispatcher);
        return events.inOrder(3);
    }

    @Allows({"a b", "b a"})
    static Object twoCallbacks(Host host) throws Exception {
        Events events = new Events();
        CompletableFuture<String> future = new CompletableFuture<>();
        future.thenRunAsync(() -> events.add("a"), host.system().getDispatcher());
        future.thenRunAsync(() -> events.add("b"), host.system().getDispatcher());
        future.complete("done");
        return events.inOrder(2);
    }

    /** A callback runs on the thread that adds it if the future is already complete. */
    @Allows({"caller", "completer"})
    static Object threadOfCallback(Host host) throws Exception {
        Thread caller = Thread.currentThread();
        Events events = new Events();
        CompletableFuture<String> future = computed(host, "done");
        compute();
        future.thenRun(() -> events.add(Thread.currentThread() == caller ? "caller" : "completer"));
        return events.next();
    }

    @Allows({"a", "b"})
    static Object firstOfTwo(Host host) throws Exception {
        return await(CompletableFuture.anyOf(computed(host, "a"), computed(host, "b")));
    }

    @Allows({"cancelled", "done"})
    static Object cancelOrComplete(Host host) throws Exception {
        CompletableFuture<String> future = computed(host, "done");
        compute();
        return future.cancel(false) ? "cancelled" : future.join();
    }

    /** A callback that reads the sender gets the correct reference only while the handler is still running. */
    @Allows(value = {"right", "wrong"}, racesOnPurpose = true)
    static Object senderInCallback(Host host) throws Exception {
        Events events = new Events();
        host.actor((context, message) -> {
            ActorRef sender = context.getSender();
            context.getDispatcher().execute(() -> events.add(sender.equals(context.getSender()) ? "right" : "wrong"));
            compute();
        }).tell("go", host.actor(Props.empty()));
        return events.next();
    }

    @Allows("TimeoutException on time")
    static Object orTimeout(Host host) throws Exception {
        long startNanos = System.nanoTime();
        Object failure = valueOrFailure(new CompletableFuture<>().orTimeout(30, TimeUnit.MILLISECONDS));
        return failure + " " + notBefore(30, startNanos);
    }

    @Allows({"default", "value"})
    static Object completeOnTimeout(Host host) throws Exception {
        CompletableFuture<String> future =
                new CompletableFuture<String>().completeOnTimeout("default", 10, TimeUnit.MILLISECONDS);
        Thread.sleep(10);
        future.complete("value");
        return future.join();
    }

    @Allows("on time")
    static Object delayedExecutor(Host host) throws Exception {
        long startNanos = System.nanoTime();
        return await(CompletableFuture.supplyAsync(
                () -> notBefore(30, startNanos), CompletableFuture.delayedExecutor(30, TimeUnit.MILLISECONDS)));
    }

    @Allows({"a b", "b a"})
    static Object defaultExecutor(Host host) throws Exception {
        Events events = new Events();
        for (String name : List.of("a", "b")) {
            CompletableFuture.runAsync(() -> {
                compute();
                events.add(name);
            });
        }
        return events.inOrder(2);
    }

    @Allows("42")
    static Object scalaGlobalContext(Host host) throws Exception {
        ExecutionContext global = ExecutionContext.global();
        return Await.result(scala.concurrent.Future.apply(() -> 21, global).map(half -> 2 * half, global),
                SCALA_PATIENCE);
    }

    @Allows({"caller future", "future caller"})
    static Object scalaFutureOrCaller(Host host) throws Exception {
        Events events = new Events();
        ExecutionContext.global().execute(() -> events.add("future"));
        compute();
        events.add("caller");
        return events.inOrder(2);
    }
}
