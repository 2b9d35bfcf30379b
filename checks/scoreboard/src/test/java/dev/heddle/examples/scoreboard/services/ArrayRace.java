package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.pekko.Actors;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;

/** An actor and a future both increment an array element. An update is lost only if one of them is preempted. */
final class ArrayRace {
    static final class Counter extends AbstractActor {
        private final boolean unlocked;
        private final int[] counts = new int[1];
        private int finished;

        Counter(boolean unlocked) {
            this.unlocked = unlocked;
        }

        private void increment() {
            synchronized (unlocked ? new Object() : counts) {
                counts[0]++;
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("go", go -> {
                ActorRef self = getSelf();
                var inFuture = CompletableFuture.runAsync(this::increment, getContext().getDispatcher());
                increment();
                inFuture.thenRun(() -> self.tell("done", self));
            }).matchEquals("done", done -> finished++).build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean unlocked = setup.bug("unlocked", "the increments share no lock");
        var counter = Actors.node("counter", n -> new Counter(unlocked));
        return Scenario.of(counter).clientsSend(rng -> "go").maxCommands(5)
                .always("no-lost-update", s -> s.of(counter).counts[0] >= 2 * s.of(counter).finished);
    }
}
