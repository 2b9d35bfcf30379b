package dev.heddle.examples.existing.kits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sound tests in which a stream or an actor works without a pause. */
public class BusyActors {
    private final ActorSystem system = ActorSystem.create();

    private static final class Countdown extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals(0L, zero -> getSender().tell("done", getSelf()))
                    .match(Long.class, left -> getSelf().forward(left - 1, getContext())).build();
        }
    }

    @AfterEach
    void stop() {
        TestKit.shutdownActorSystem(system);
    }

    private TestKit countDownFrom(long start) {
        TestKit probe = new TestKit(system);
        system.actorOf(Props.create(Countdown.class, Countdown::new)).tell(start, probe.getRef());
        return probe;
    }

    @Test
    void streamRunsUntilItIsStopped() throws Exception {
        SharedKillSwitch stop = KillSwitches.shared("stop");
        CompletionStage<Done> done = Source.repeat(1).via(stop.flow()).runWith(Sink.ignore(), system);
        Thread.sleep(20_000);
        stop.shutdown();
        assertEquals(Done.done(), done.toCompletableFuture().get(3, TimeUnit.SECONDS));
    }

    /** Depending on its number of stages, a stream uses one of two messages to continue. */
    @Test
    void streamsOfAnyLengthLetTimePass() throws Exception {
        Source<Integer, ?> source = Source.repeat(1);
        for (int stages = 1; stages <= 4; stages++) {
            source = source.map(element -> element);
            long elements = source.takeWithin(Duration.ofMillis(20)).runFold(0L, (sum, one) -> sum + one, system)
                    .toCompletableFuture().get();
            assertTrue(elements < 1_000_000, elements + " elements");
        }
    }

    @Test
    void actorNeverRests() {
        countDownFrom(Long.MAX_VALUE).expectNoMessage(Duration.ofSeconds(20));
    }

    @Test
    void actorMeetsItsDeadline() {
        countDownFrom(50_000).expectMsg("done");
    }
}
