package dev.heddle.examples.detector;

import akka.actor.ActorRef;
import java.util.Map;

/** The {@code grudge} bug: a detector that suspects a peer forever. */
final class Grudge extends Detector {
    Grudge(String name, Map<String, ActorRef> peers, Patience patience) {
        super(name, peers, patience);
    }

    @Override
    void mistaken(String peer) {
        // The suspicion is never withdrawn.
    }
}
