package dev.heddle.scenarios.apps;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.ActorSpec;
import java.util.List;
import java.util.Random;

/** Actors that sleep between two messages to simulate the latency of a network. */
final class Gossip {
    private static final class Neighbor extends AbstractActor {
        private final Random latency = new Random();
        private final List<ActorRef> all;
        private int last = -1;

        Neighbor(List<ActorRef> all) {
            this.all = all;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Integer.class, this::hear).build();
        }

        private void hear(int news) throws InterruptedException {
            if (news > last) {
                last = news;
                for (ActorRef neighbor : all) {
                    neighbor.tell(news, getSelf());
                    Thread.sleep(latency.nextInt(200));
                }
            }
        }
    }

    Scenario gossip() {
        List<String> names = List.of("a", "b", "c");
        List<ActorSpec<Neighbor, Neighbor>> nodes = names.stream()
                .map(name -> node(name, n -> new Neighbor(names.stream().map(n::ref).toList())))
                .toList();
        return Scenario.of(nodes).clientsSend(nodes, rng -> rng.number());
    }
}
