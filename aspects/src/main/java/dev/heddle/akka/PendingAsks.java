package dev.heddle.akka;

import akka.actor.ActorRef;
import akka.pattern.PromiseActorRef;
import dev.heddle.harness.world.Endpoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The unanswered asks of all nodes. The engine delivers the first answer; Akka handles later answers. */
final class PendingAsks {
    private final SystemController controller;
    /** The asks by the last part of their path. */
    private final Map<String, PendingAsk> open = new LinkedHashMap<>();

    PendingAsks(SystemController controller) {
        this.controller = controller;
    }

    /** Records an ask if a node made it. */
    void open(PromiseActorRef promise) {
        NodeSlot slot = controller.slot();
        if (slot != null) {
            Endpoint asker = controller.port().endpoint(slot.node(), slot.name() + NodeRegistry.ASKER);
            // Akka creates the path on first use, which may be a log line or a trace. Create it now instead.
            open.put(promise.path().name(), new PendingAsk(controller, promise, asker));
        }
    }

    void close(PromiseActorRef promise) {
        open.remove(promise.path().name());
    }

    /** Returns true if the engine delivers the answer; otherwise Akka handles it. */
    boolean takes(PromiseActorRef promise, Object message, ActorRef sender) {
        PendingAsk ask = open.isEmpty() ? null : open.get(promise.path().name());
        if (ask == null || controller.isNodesOwnAkka()) {
            return false;
        }
        controller.send(ask, message, sender);
        return true;
    }

    /** Ends the asks of crashed nodes, which would otherwise stay registered forever. */
    void abandon() {
        List<PendingAsk> left = List.copyOf(open.values());
        open.clear();
        left.forEach(PendingAsk::abandon);
    }
}
