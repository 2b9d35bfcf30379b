package dev.heddle.examples.register;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import dev.heddle.examples.register.Request.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A replica that forwards every request to the first node, which broadcasts all requests in a total order. The replica
 * replies to its client when it receives the broadcast. Assumes that all messages arrive, in order.
 */
final class SequencedRegister extends AbstractActor implements Replica {
    /** A client's request, forwarded to the first node. */
    record Submit(int ticket, Request request) {}

    /** A broadcast that tells all nodes which request to apply next. */
    record Perform(ActorRef origin, int ticket, Request request) {}

    private final List<ActorRef> replicas;
    private final Map<Integer, ActorRef> clients = new HashMap<>();
    private int tickets;
    private String value = Request.NOTHING;

    /** @param replicas all nodes, including this one; the first one orders the requests */
    SequencedRegister(List<ActorRef> replicas) {
        this.replicas = replicas;
    }

    @Override
    public Copy copy() {
        return new Copy(0, "", value);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Request.class, request -> {
                    clients.put(++tickets, getSender());
                    replicas.get(0).tell(new Submit(tickets, request), getSelf());
                })
                .match(Submit.class,
                        submit -> replicas.forEach(
                                r -> r.tell(new Perform(getSender(), submit.ticket(), submit.request()), getSelf())))
                .match(Perform.class, this::perform)
                .build();
    }

    private void perform(Perform next) {
        String answer = value;
        if (next.request() instanceof Write write) {
            value = write.value();
            answer = Request.DONE;
        }
        ActorRef client = next.origin().equals(getSelf()) ? clients.remove(next.ticket()) : null;
        if (client != null) {
            client.tell(answer, getSelf());
        }
    }
}
