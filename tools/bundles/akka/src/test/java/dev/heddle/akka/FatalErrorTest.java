package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertSame;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import com.typesafe.config.ConfigFactory;
import dev.heddle.junit.Simulated;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A test may throw an {@link OutOfMemoryError} of its own to check its error handling, with and without Heddle. */
@Tag("long")
class FatalErrorTest {
    @Test
    void withoutHeddle() throws Exception {
        shutsTheActorSystemDown();
        reachesTheHandlerOfItsThread();
    }

    @Test
    @Simulated(executions = 3)
    void withHeddle() throws Exception {
        shutsTheActorSystemDown();
        reachesTheHandlerOfItsThread();
    }

    /** The system never finishes terminating, so its threads are daemons. */
    private static void shutsTheActorSystemDown() throws Exception {
        ActorSystem system = ActorSystem.create("fragile",
                ConfigFactory.parseString("akka { jvm-exit-on-fatal-error = off, jvm-shutdown-hooks = off,"
                        + " daemonic = on, loglevel = off }"));
        CompletableFuture<Done> shuttingDown = new CompletableFuture<>();
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceStop(), "note", () -> {
            shuttingDown.complete(Done.getInstance());
            return shuttingDown;
        });
        system.actorOf(Props.create(Greedy.class, Greedy::new)).tell("more", ActorRef.noSender());

        assertSame(Done.getInstance(), shuttingDown.get(1, TimeUnit.MINUTES));
    }

    private static void reachesTheHandlerOfItsThread() throws Exception {
        Error error = new OutOfMemoryError("Metaspace");
        CompletableFuture<Throwable> handled = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            throw error;
        });
        thread.setUncaughtExceptionHandler((dying, thrown) -> handled.complete(thrown));
        thread.start();

        assertSame(error, handled.get(1, TimeUnit.MINUTES));
    }

    static final class Greedy extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> {
                throw new OutOfMemoryError("thrown by the test");
            }).build();
        }
    }
}
