package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.Receptionist.Listing;
import akka.actor.typed.receptionist.ServiceKey;
import dev.heddle.api.Scenario;
import java.time.Duration;

/**
 * A receptionist subscriber is never notified of a service on a node that has restarted.
 *
 * <p>The service list can arrive before the notification that the node has joined. The receptionist then filters out
 * the service and never re-evaluates the list.
 */
final class MissingService extends AbstractBehavior<Listing> {
    private static final int NODES = 3;
    private static final ServiceKey<Listing> KEY = ServiceKey.create(Listing.class, "service");

    private int services;

    /** Creates an actor that registers as a service instance and counts all registered instances. */
    private MissingService(ActorContext<Listing> context) {
        super(context);
        context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
        // Subscribing with getSelf() would stop the receptionist; see StoppedReceptionist.
        ActorRef<Listing> subscriber = context.messageAdapter(Listing.class, listing -> listing);
        context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, subscriber));
    }

    @Override
    public Receive<Listing> createReceive() {
        return newReceiveBuilder().onMessage(Listing.class, listing -> {
            services = listing.getServiceInstances(KEY).size();
            return this;
        }).build();
    }

    static Scenario scenario() {
        Behavior<Listing> service = Behaviors.setup(MissingService::new);
        return cluster(NODES, system -> system.systemActorOf(service, "service", Props.empty()))
                .eventually("all-are-listed", Duration.ofMinutes(2), states -> states.all(MissingService.class).stream()
                        .filter(actor -> actor.services == NODES).count() == NODES)
                .tolerates(CRASH);
    }
}
