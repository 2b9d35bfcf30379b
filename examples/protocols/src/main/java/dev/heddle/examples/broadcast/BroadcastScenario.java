package dev.heddle.examples.broadcast;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.DUPLICATE;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.ActorRef;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** Nodes that broadcast words over reliable connections, and sometimes crash. */
final class BroadcastScenario {
    private static final Duration DELIVERY = Duration.ofSeconds(1);

    Scenario broadcast(Setup setup) {
        boolean silent = setup.bug("no-relay", "nodes deliver a word without relaying it");
        boolean eager = setup.bug("deliver-first", "nodes deliver a word before they relay it");
        var nodes = nodes(setup.nodes(),
                i -> node("n" + i, n -> broadcaster(List.copyOf(n.peers().values()), silent, eager))
                        .state(Broadcaster::delivered));
        return Scenario.of(nodes)
                .clientsSend(rng -> new Broadcaster.Say("w" + rng.number()))
                .maxCommands(10)
                // Nodes that never crash deliver the same words.
                .eventually("agreement", DELIVERY, s -> nodes.stream()
                        .filter(node -> s.crashes(node) == 0).map(s::of).distinct().count() <= 1)
                // They also deliver the words that a node delivered before it crashed.
                .eventually("uniform-agreement", DELIVERY, TreeSet<String>::new, (delivered, s) -> {
                    nodes.stream().filter(s::isUp).forEach(node -> delivered.addAll(s.of(node)));
                    return nodes.stream().allMatch(node -> s.crashes(node) > 0 || s.of(node).containsAll(delivered));
                })
                .tolerates(CRASH, DUPLICATE).weight(dev.heddle.api.EventKind.RECOVER, 0);
    }

    private static Broadcaster broadcaster(List<ActorRef> peers, boolean silent, boolean eager) {
        return silent ? new SilentBroadcaster(peers)
                : eager ? new EagerBroadcaster(peers) : new RelayingBroadcaster(peers);
    }
}
