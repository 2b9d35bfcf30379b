package dev.heddle.examples.ownership;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import org.opendaylight.mdsal.eos.dom.api.DOMEntity;
import org.opendaylight.mdsal.eos.dom.api.DOMEntityOwnershipService;
import org.opendaylight.yangtools.concepts.Registration;

/** An actor that registers as a candidate for a device, and records whether it has become the owner. */
final class DeviceCandidate extends AbstractActor {

    private static final DOMEntity DEVICE = new DOMEntity("device", "a");

    private final DOMEntityOwnershipService service;
    private Registration registration;
    private boolean owner;

    DeviceCandidate(DOMEntityOwnershipService service) {
        this.service = service;
        ActorRef self = getSelf();
        service.registerListener(DEVICE.getType(), (entity, change, inJeopardy) -> self.tell(change.isOwner(), self));
    }

    boolean isCandidate() {
        return registration != null;
    }

    boolean isOwner() {
        return owner;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .matchEquals("register", command -> {
                    registration = isCandidate() ? registration : service.registerCandidate(DEVICE);
                    getSender().tell("ok", getSelf());
                })
                .matchEquals("unregister", command -> {
                    if (isCandidate()) {
                        registration.close();
                    }
                    registration = null;
                    getSender().tell("ok", getSelf());
                })
                .matchEquals("owner?", question -> getSender().tell(owner, getSelf()))
                .match(Boolean.class, told -> owner = told)
                .build();
    }
}
