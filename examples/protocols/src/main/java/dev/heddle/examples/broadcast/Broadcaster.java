package dev.heddle.examples.broadcast;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A node that broadcasts words to one peer at a time, so that a long list of peers does not delay other messages.
 * Subclasses decide how to handle a word received from a peer.
 */
abstract class Broadcaster extends AbstractActor {
    /** A client's request to broadcast a word. */
    record Say(String word) {}

    /** A word sent by a peer. */
    record Gossip(String word) {}

    /** A message that the node sends to itself to continue with the next peer. */
    private record SendOn(String word, int peer) {}

    private final List<ActorRef> peers;
    private final SortedSet<String> heard = new TreeSet<>();
    private final SortedSet<String> delivered = new TreeSet<>();

    Broadcaster(List<ActorRef> peers) {
        this.peers = peers;
    }

    /** Returns a live view of the delivered words. */
    final SortedSet<String> delivered() {
        return Collections.unmodifiableSortedSet(delivered);
    }

    @Override
    public final Receive createReceive() {
        return receiveBuilder()
                .match(Say.class, say -> said(say.word()))
                .match(Gossip.class, gossip -> {
                    if (heard.add(gossip.word())) {
                        heard(gossip.word());
                    }
                })
                .match(SendOn.class, next -> send(next.word(), next.peer()))
                .build();
    }

    /** Handles a word received from a peer. Called only if this node has not seen the word before. */
    abstract void heard(String word);

    /** Called when this node has sent a word to all peers. */
    abstract void sentToAll(String word);

    private void said(String word) {
        if (heard.add(word)) {
            sendToAll(word);
        }
    }

    final void sendToAll(String word) {
        send(word, 0);
    }

    private void send(String word, int peer) {
        if (peer == peers.size()) {
            sentToAll(word);
        } else {
            peers.get(peer).tell(new Gossip(word), getSelf());
            getSelf().tell(new SendOn(word, peer + 1), getSelf());
        }
    }

    /** Delivers a word to the application, once. */
    final void deliver(String word) {
        delivered.add(word);
    }
}
