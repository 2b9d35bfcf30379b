package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.InternalActorRef;
import dev.heddle.api.Definition;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.Port;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Maps the actors of one system to nodes, each of which is a top-level actor. */
final class SharedRegistry extends NodeRegistry {
    /** Akka Typed starts this actor on first use. It keeps no state between executions. */
    private static final String EVENT_STREAM = "/system/eventstream";

    private final ActorSlot[] slots;
    private final Map<String, ActorSlot> byName = new HashMap<>();
    /** The top-level actors that nodes created, by name. */
    private final Map<String, Adopted> adopted = new LinkedHashMap<>();

    private record Adopted(NodeSlot creator, InternalActorRef actor) {}

    SharedRegistry(Definition definition, Port port) {
        super(definition, port);
        slots = new ActorSlot[definition.nodes().size()];
    }

    void add(ActorSlot slot) {
        slots[slot.node().index()] = slot;
        byName.put(slot.name(), slot);
    }

    @Override
    ActorSlot slot(Node node) {
        return slots[node.index()];
    }

    @Override
    boolean sharesSystem() {
        return true;
    }

    /** Returns the node with this name, or null. */
    ActorSlot slot(String name) {
        return byName.get(name);
    }

    @Override
    void adopt(NodeSlot creator, ActorRef created) {
        String name = created.path().name();
        if (creator != null && !byName.containsKey(name)) {
            adopted.put(name, new Adopted(creator, (InternalActorRef) created));
        }
    }

    /** Stops all actors of a node. */
    void stopActors(ActorSlot slot) {
        for (Adopted created : adopted.values()) {
            if (created.creator() == slot) {
                created.actor().stop();
            }
        }
        slot.ref().stop();
    }

    @Override
    boolean stopNodeOf(ActorRef topLevel) {
        NodeSlot slot = owner(topLevel.path().name());
        if (slot != null) {
            stopActors(slot(slot.node()));
        }
        return slot != null;
    }

    /** Forgets the top-level actors that nodes created. */
    void reset() {
        adopted.clear();
    }

    @Override
    CellState identify(ActorCell cell) {
        String path = cell.self().path().toStringWithoutAddress();
        NodeSlot slot = path.startsWith(USER) ? owner(topLevelName(path)) : null;
        if (slot == null) {
            if (cell.actor() == null && controller().system() != null && !path.equals(EVENT_STREAM)) {
                controller().infrastructure().touched();
            }
            return new CellState(controller(), cell);
        }
        Endpoint endpoint = port().endpoint(slot.node(), name(path));
        CellState state = new CellState(controller(), cell, slot, endpoint);
        if (state.top() && !cell.isTerminated()) {
            slot(slot.node()).top(state);
        }
        return state;
    }

    /** Returns the name in schedules of the actor at a path such as {@code /user/n1/worker}. */
    private String name(String path) {
        String below = path.substring(USER.length());
        String top = topLevelName(path);
        if (byName.containsKey(top)) {
            return below;
        }
        NodeSlot adopter = owner(top);
        return (adopter == null ? "" : adopter.name() + "/") + "~" + below;
    }

    @Override
    String nameOf(String address, String path) {
        if (path.startsWith(USER)) {
            return name(path);
        }
        String temporary = temporaryName(path);
        return temporary == null ? path.substring(1) : temporary;
    }

    private NodeSlot owner(String topLevelName) {
        Adopted created = adopted.get(topLevelName);
        return created == null ? byName.get(topLevelName) : created.creator();
    }

    private static String topLevelName(String path) {
        int end = path.indexOf('/', USER.length());
        return end < 0 ? path.substring(USER.length()) : path.substring(USER.length(), end);
    }
}
