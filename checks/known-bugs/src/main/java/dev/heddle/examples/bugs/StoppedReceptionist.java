package dev.heddle.examples.bugs;

import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.Receptionist.Listing;
import akka.actor.typed.receptionist.ServiceKey;
import dev.heddle.api.Scenario;
import dev.heddle.system.Invariants;

/**
 * The receptionist of a node stops if the same actor registers and subscribes.
 *
 * <p>The receptionist watches the actor twice with different termination messages, which throws an exception.
 */
final class StoppedReceptionist {
    private static final ServiceKey<Listing> KEY = ServiceKey.create(Listing.class, "peer");

    private StoppedReceptionist() {}

    static Scenario scenario() {
        Behavior<Listing> peer = Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, context.getSelf()));
            return Behaviors.receiveMessage(listing -> Behaviors.same());
        });
        return cluster(2, system -> system.systemActorOf(peer, "peer", Props.empty()))
                .check(Invariants.properties(new Never(IllegalStateException.class)));
    }
}
