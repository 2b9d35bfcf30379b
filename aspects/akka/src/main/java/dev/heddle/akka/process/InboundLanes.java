package dev.heddle.akka.process;

import dev.heddle.akka.actor.Activity;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;

/**
 * The lanes in which Artery deserializes arriving messages in parallel. Each recipient has one lane, so messages to
 * different actors may briefly overtake each other.
 *
 * <p>Only messages to the application's own actors use a lane here. Such a message waits for a later step only if
 * another one was sent after it, or its lane is occupied. Any other message is dispatched after all lanes have been
 * drained, like a death watch notification in Artery.
 */
final class InboundLanes {
    private final SimulatedProcess process;
    private final Port port;
    private final List<Waiting> waiting = new ArrayList<>();
    /** The most recently sent message that uses a lane. */
    private Message latest;

    private record Waiting(Endpoint lane, Message message, Runnable dispatch) {}

    InboundLanes(SimulatedProcess process) {
        this.process = process;
        port = process.jvm().port();
    }

    /** Called when another node sends a message that uses a lane. */
    void expect(Message message) {
        latest = message;
    }

    /**
     * Dispatches an incoming message, now or in a later step.
     *
     * @param lane the recipient, or null if the message does not use a lane
     */
    void arrive(Endpoint lane, Message message, Runnable dispatch) {
        if (lane != null && (message != latest || firstIn(lane) != null)) {
            port.queue(message);
            waiting.add(new Waiting(lane, message, dispatch));
            port.ready(new NamedTask(lane, "inbound-lane", true), () -> passOn(firstIn(lane)));
            return;
        }
        while (lane == null && !waiting.isEmpty()) {
            passOn(waiting.get(0));
        }
        passOn(new Waiting(lane, message, dispatch));
    }

    private Waiting firstIn(Endpoint lane) {
        return waiting.stream().filter(one -> one.lane == lane).findFirst().orElse(null);
    }

    /**
     * Dispatches a waiting message.
     *
     * @param next null if the message has already been dispatched
     */
    private void passOn(Waiting next) {
        if (next != null) {
            waiting.remove(next);
            port.discard(next.message);
            process.run(next.message.to(), Activity.passingOn(next.message, next.dispatch));
        }
    }
}
