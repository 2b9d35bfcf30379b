package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.io.Serializable;
import java.util.Set;

/** A request to a typed actor that replies with its node's name. */
record Greet(ActorRef<String> replyTo) implements Serializable {
    static final ServiceKey<Greet> KEY = ServiceKey.create(Greet.class, "greeter");

    static Behavior<Greet> greeter(Host host) {
        return Behaviors.receiveMessage(greet -> {
            greet.replyTo().tell(host.name());
            return Behaviors.same();
        });
    }

    /** Sends the request and waits for the reply. */
    static String ask(Host host, RecipientRef<Greet> greeter) throws Exception {
        return await(AskPattern.ask(greeter, Greet::new, PATIENCE, host.typed().scheduler()));
    }

    /** Starts a greeter and registers it with the receptionist. */
    static void register(Host host) {
        host.typed().receptionist().tell(Receptionist.register(KEY, host.spawn(greeter(host))));
    }

    /** Waits until the receptionist lists a greeter, and returns that greeter. */
    static ActorRef<Greet> lookUp(Host host) throws Exception {
        Events listings = new Events();
        host.typed().receptionist().tell(Receptionist.subscribe(KEY, host.spawn(listings.typedRecorder())));
        Set<ActorRef<Greet>> listed = Set.of();
        while (listed.isEmpty()) {
            listed = ((Receptionist.Listing) listings.next()).getServiceInstances(KEY);
        }
        return listed.iterator().next();
    }
}
