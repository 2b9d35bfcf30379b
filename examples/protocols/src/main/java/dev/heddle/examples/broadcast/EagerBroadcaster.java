package dev.heddle.examples.broadcast;

import akka.actor.ActorRef;
import java.util.List;

/** The {@code deliver-first} bug: delivers a word before relaying it. */
final class EagerBroadcaster extends Broadcaster {
    EagerBroadcaster(List<ActorRef> peers) {
        super(peers);
    }

    @Override
    void heard(String word) {
        deliver(word);
        sendToAll(word);
    }

    @Override
    void sentToAll(String word) {
        deliver(word);
    }
}
