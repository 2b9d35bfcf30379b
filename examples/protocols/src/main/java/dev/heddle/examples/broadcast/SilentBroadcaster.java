package dev.heddle.examples.broadcast;

import akka.actor.ActorRef;
import java.util.List;

/** The {@code no-relay} bug: delivers words without relaying them. */
final class SilentBroadcaster extends Broadcaster {
    SilentBroadcaster(List<ActorRef> peers) {
        super(peers);
    }

    @Override
    void heard(String word) {
        deliver(word);
    }

    @Override
    void sentToAll(String word) {
        deliver(word);
    }
}
