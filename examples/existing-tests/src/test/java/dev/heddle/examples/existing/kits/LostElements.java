package dev.heddle.examples.existing.kits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.MergeHub;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Flaky tests whose streams lose an element. */
public class LostElements {
    private final ActorSystem system = ActorSystem.create();

    @AfterEach
    void stop() {
        TestKit.shutdownActorSystem(system);
    }

    @Test
    void inAHub() throws Exception {
        SharedKillSwitch stop = KillSwitches.shared("stop");
        var hub = MergeHub.of(String.class).via(stop.flow())
                .mapAsync(1, text -> CompletableFuture.supplyAsync(() -> text, system.getDispatcher()))
                .toMat(Sink.seq(), Keep.both()).run(system);
        Source.from(List.of("first", "second")).watchTermination(Keep.right()).to(hub.first()).run(system)
                .toCompletableFuture().get();
        stop.shutdown();
        assertEquals(List.of("first", "second"), hub.second().toCompletableFuture().get());
    }

    @Test
    void inAFilter() throws Exception {
        AtomicBoolean open = new AtomicBoolean();
        var passed = Source.single("first").filter(text -> open.get()).runWith(Sink.seq(), system);
        open.set(true);
        assertEquals(List.of("first"), passed.toCompletableFuture().get());
    }
}
