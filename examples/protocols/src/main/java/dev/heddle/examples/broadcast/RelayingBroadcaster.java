package dev.heddle.examples.broadcast;

import akka.actor.ActorRef;
import java.util.List;

/**
 * A broadcaster that relays a word to all peers before delivering it, so that a delivered word reaches every correct
 * node (Hadzilacos and Toueg 1994).
 */
final class RelayingBroadcaster extends Broadcaster {
    RelayingBroadcaster(List<ActorRef> peers) {
        super(peers);
    }

    @Override
    void heard(String word) {
        sendToAll(word);
    }

    @Override
    void sentToAll(String word) {
        deliver(word);
    }
}
