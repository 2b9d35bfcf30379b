package dev.heddle.examples.detector;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A failure detector that sends heartbeats to its peers and suspects peers whose heartbeats are late. */
class Detector extends AbstractActorWithTimers {
    record Heartbeat(String from) {}

    /** A signal that a peer's heartbeat is late. */
    private record Late(String peer) {}

    private static final String TICK = "tick";
    /** The time between two heartbeats. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final String name;
    private final SortedMap<String, ActorRef> peers;
    private final Patience patience;
    private final SortedSet<String> suspects = new TreeSet<>();
    private final SortedMap<String, Integer> mistakes = new TreeMap<>();

    /** @param peers the other nodes by name */
    Detector(String name, Map<String, ActorRef> peers, Patience patience) {
        this.name = name;
        this.peers = new TreeMap<>(peers);
        this.patience = patience;
        getTimers().startTimerWithFixedDelay(TICK, TICK, INTERVAL);
        this.peers.keySet().forEach(this::await);
    }

    /** Returns the peers that this node suspects. */
    SortedSet<String> suspects() {
        return Collections.unmodifiableSortedSet(suspects);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .matchEquals(TICK, tick -> peers.values().forEach(p -> p.tell(new Heartbeat(name), getSelf())))
                .match(Late.class, late -> suspects.add(late.peer()))
                .match(Heartbeat.class, heartbeat -> {
                    if (suspects.contains(heartbeat.from())) {
                        mistaken(heartbeat.from());
                    }
                    await(heartbeat.from());
                })
                .build();
    }

    /** Called when a suspected peer turns out to be alive. */
    void mistaken(String peer) {
        suspects.remove(peer);
        mistakes.merge(peer, 1, Integer::sum);
    }

    private void await(String peer) {
        Duration wait = patience.after(mistakes.getOrDefault(peer, 0));
        getTimers().startSingleTimer("late " + peer, new Late(peer), wait);
    }
}
