package dev.heddle.examples.cluster;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/** A desk that distributes print requests round-robin across the printers on all nodes. */
final class Desk extends AbstractBehavior<Object> {
    private List<ActorRef<Print>> printers = List.of();
    private int printed;

    private Desk(ActorContext<Object> context) {
        super(context);
        context.getSystem().receptionist().tell(
                Receptionist.subscribe(Printer.KEY, context.getSelf().narrow()));
    }

    static Behavior<Object> create() {
        return Behaviors.setup(Desk::new);
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(Receptionist.Listing.class, this::listed)
                .onMessage(Print.class, this::print)
                .build();
    }

    private Behavior<Object> listed(Receptionist.Listing listing) {
        printers = new ArrayList<>(listing.getServiceInstances(Printer.KEY));
        return this;
    }

    private Behavior<Object> print(Print print) {
        if (!printers.isEmpty()) {
            printers.get(printed++ % printers.size()).tell(print);
        }
        return this;
    }

    /** Returns the number of printers that this desk has discovered. */
    int printers() {
        return printers.size();
    }
}
