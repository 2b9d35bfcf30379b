package dev.heddle.akka.shared;

import akka.dispatch.Envelope;
import akka.pattern.PromiseActorRef;
import dev.heddle.akka.actor.Receiver;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The unanswered asks of all nodes. A reply from another node has to cross the network. */
final class PendingAsks {
    /** The separator between the node name and the sequence number in the path of an ask. */
    static final String MARK = "-ask$";
    /** The suffix appended to a node's name to form the name of an ask's temporary actor. */
    static final String ASKER = "/ask";

    /** The asks, keyed by their last path element. */
    private final Map<String, Ask> open = new LinkedHashMap<>();

    /** Records an ask made by the running node. */
    void open(PromiseActorRef promise, SimulatedProcess process) {
        Endpoint asker = process.jvm().port().endpoint(process.node(), process.node().name() + ASKER);
        open.put(promise.path().name(), new Ask(promise, process, asker));
    }

    /**
     * Returns the ask as a receiver if its reply comes from another node. Otherwise closes the ask and returns null,
     * so that Akka handles the reply immediately.
     */
    Receiver remoteAsk(PromiseActorRef promise, Endpoint answering) {
        Ask ask = open.isEmpty() ? null : open.get(promise.path().name());
        if (ask == null || ask.promise != promise) {
            return null;
        } else if (answering != null && answering.node() != ask.endpoint.node()) {
            return new Receiver(ask.endpoint, (envelope, arrived) -> ask.complete(envelope));
        }
        open.remove(promise.path().name());
        return null;
    }

    /** Stops all open asks after an execution. They would otherwise stay registered in the reused actor system. */
    void abandon() {
        List<Ask> left = List.copyOf(open.values());
        open.clear();
        left.forEach(ask -> ask.promise.stop());
    }

    private record Ask(PromiseActorRef promise, SimulatedProcess process, Endpoint endpoint) {
        /** Completes the ask, unless the incarnation that asked has crashed. */
        void complete(Envelope envelope) {
            if (process.isAlive()) {
                process.run(endpoint, () -> promise.tell(envelope.message(), envelope.sender()));
            }
        }
    }
}
