package dev.heddle.examples.cluster;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** A ticket printer that registers with the receptionist so that all nodes can discover it. */
final class Printer {
    static final ServiceKey<Print> KEY = ServiceKey.create(Print.class, "printer");

    private Printer() {}

    static Behavior<Print> create() {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return Behaviors.receiveMessage(print -> {
                print.replyTo().tell(print.seat() + " by " + context.getSystem().address());
                return Behaviors.same();
            });
        });
    }
}
