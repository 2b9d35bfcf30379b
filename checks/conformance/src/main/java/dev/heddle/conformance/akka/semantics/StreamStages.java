package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.notBefore;

import akka.NotUsed;
import akka.stream.BoundedSourceQueue;
import akka.stream.KillSwitches;
import akka.stream.ThrottleMode;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.MergeHub;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Streams, whose stages run in one actor unless an asynchronous boundary lies between them. */
final class StreamStages {
    private StreamStages() {}

    private static <T> List<T> elements(Host host, Source<T, ?> source) throws Exception {
        return await(source.runWith(Sink.seq(), host.system()));
    }

    /** Returns the order in which two stages see two elements. */
    private static Object twoStages(Host host, UnaryOperator<Source<Integer, NotUsed>> boundary) throws Exception {
        Events events = new Events();
        boundary.apply(Source.range(1, 2).map(element -> {
            compute();
            events.add("up" + element);
            return element;
        })).runForeach(element -> events.add("down" + element), host.system());
        return events.inOrder(4);
    }

    @Allows("up1 down1 up2 down2")
    static Object fusedStagesAlternate(Host host) throws Exception {
        return twoStages(host, source -> source);
    }

    @Allows({"up1 down1 up2 down2", "up1 up2 down1 down2"})
    static Object asyncStagesOverlap(Host host) throws Exception {
        return twoStages(host, Source::async);
    }

    @Allows("[2, 4, 6, 8]")
    static Object boundariesKeepOrder(Host host) throws Exception {
        return elements(host, Source.range(1, 4).async().map(element -> 2 * element).async());
    }

    @Allows("[a, b]")
    static Object fusedMerge(Host host) throws Exception {
        return elements(host, Source.single("a").merge(Source.single("b")));
    }

    @Allows({"[a, b]", "[b, a]"})
    static Object asyncMerge(Host host) throws Exception {
        return elements(host, Source.single("a").async().merge(Source.single("b").async()));
    }

    private static CompletionStage<Integer> computed(Host host, int element) {
        return CompletableFuture.supplyAsync(() -> {
            compute();
            return element;
        }, host.system().getDispatcher());
    }

    @Allows("[1, 2, 3]")
    static Object mapAsync(Host host) throws Exception {
        return elements(host, Source.range(1, 3).mapAsync(3, element -> computed(host, element)));
    }

    @Allows({"[1, 2]", "[2, 1]"})
    static Object mapAsyncUnordered(Host host) throws Exception {
        return elements(host, Source.range(1, 2).mapAsyncUnordered(2, element -> computed(host, element)));
    }

    /** A stream can complete before a sink behind a boundary has seen the element. */
    @Allows({"completed seen", "seen completed"})
    static Object alsoToAsyncSink(Host host) throws Exception {
        Events events = new Events();
        Source.single("seen").alsoTo(Sink.<String>foreach(events::add).async()).run(host.system())
                .thenRun(() -> events.add("completed"));
        return events.inOrder(2);
    }

    @Allows({"[]", "[1]"})
    static Object killSwitchOrElement(Host host) throws Exception {
        var running = Source.single(1).async().viaMat(KillSwitches.single(), Keep.right())
                .toMat(Sink.seq(), Keep.both()).run(host.system());
        compute();
        running.first().shutdown();
        return await(running.second());
    }

    @Allows({"Dropped", "Enqueued"})
    static Object offerToFullQueue(Host host) throws Exception {
        BoundedSourceQueue<Integer> queue = Source.<Integer>queue(1).to(Sink.ignore()).run(host.system());
        queue.offer(1);
        compute();
        return queue.offer(2);
    }

    @Allows({"a b", "b a"})
    static Object mergeHub(Host host) throws Exception {
        Events events = new Events();
        Sink<String, NotUsed> hub = MergeHub.of(String.class).to(Sink.foreach(events::add)).run(host.system());
        Source.single("a").runWith(hub, host.system());
        Source.single("b").runWith(hub, host.system());
        return events.inOrder(2);
    }

    @Allows("[1, 2, 3] on time")
    static Object throttle(Host host) throws Exception {
        long startNanos = System.nanoTime();
        var throttled = Source.range(1, 3).throttle(1, Duration.ofMillis(20), 1, ThrottleMode.shaping());
        return elements(host, throttled) + " " + notBefore(40, startNanos);
    }
}
