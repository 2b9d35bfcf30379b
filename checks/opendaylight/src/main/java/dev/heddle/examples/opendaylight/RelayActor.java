package dev.heddle.examples.opendaylight;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.commons.lang3.SerializationUtils;

/** One direction of a link between two servers. Like a network connection, it delivers copies of messages in order. */
final class RelayActor extends AbstractActor {
    /** A message that changes how the link treats subsequent messages. */
    enum Mode {
        DELIVER, HOLD, DROP
    }

    private final Supplier<ActorRef> receiver;
    private final Supplier<ActorRef> wayBack;
    private final Queue<Serializable> held = new ArrayDeque<>();
    private Mode mode = Mode.DELIVER;

    RelayActor(Supplier<ActorRef> receiver, Supplier<ActorRef> wayBack) {
        this.receiver = receiver;
        this.wayBack = wayBack;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(Serializable.class, this::handle).build();
    }

    private void handle(Serializable message) {
        if (message instanceof Mode next) {
            mode = next;
        } else if (mode != Mode.DROP) {
            held.add(SerializationUtils.clone(message));
        }
        while (mode == Mode.DELIVER && !held.isEmpty()) {
            receiver.get().tell(held.remove(), wayBack.get());
        }
    }
}
