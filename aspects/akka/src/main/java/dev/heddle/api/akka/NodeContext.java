package dev.heddle.api.akka;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.api.Experimental;
import dev.heddle.api.Fake;
import dev.heddle.api.experimental.Disk;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node, as seen by the code that starts its actor. */
public interface NodeContext {
    /** Returns the name of the node. */
    String name();

    /** Returns the names of all nodes, including this one. */
    List<String> nodes();

    /**
     * Returns the address of a node's top-level actor. It stays valid across crashes: a message reaches the incarnation
     * that is running when the message is delivered. It equals that actor's own reference.
     * The search aborts if there is no such node.
     */
    ActorRef ref(String name);

    /** Returns the addresses of all other nodes by name, in node order. */
    default Map<String, ActorRef> peers() {
        Map<String, ActorRef> peers = new LinkedHashMap<>();
        nodes().stream().filter(other -> !other.equals(name())).forEach(other -> peers.put(other, ref(other)));
        return Collections.unmodifiableMap(peers);
    }

    /** Returns the address of a node's typed actor; see {@link #ref}. */
    default <M> akka.actor.typed.ActorRef<M> typedRef(String name) {
        return Adapter.toTyped(ref(name));
    }

    /** Returns {@link Fake#client}, and adds the fake to the scenario. */
    <T> T use(Fake<T> service);

    /** Returns the node's disk, whose synced records survive crashes. */
    @Experimental
    Disk disk();

    /** Returns the number of times this node has started, including the current start. */
    int incarnation();

    /**
     * Returns a number that is the same on all nodes during an execution and is derived from the schedule's seed.
     * Scenarios use it to vary settings between executions.
     */
    long executionSeed();
}
