package dev.heddle.examples.bugs;

import akka.actor.Props;
import akka.persistence.AbstractPersistentActor;
import dev.heddle.api.Fault;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import java.util.Set;

/**
 * A failed write leaves a gap in a persistent actor's events.
 *
 * <p>The journal reports a failure in two messages. If the actor persists an event between the two, that event is
 * stored even though the preceding event was not.
 */
public final class EventGap extends OneActor {
    public EventGap() {
        super(20, "turn");
    }

    @Override
    Props props(Setup setup) {
        return Props.create(Meter.class, Meter::new);
    }

    @Override
    Invariant property() {
        return new Never(IllegalStateException.class);
    }

    @Override
    Set<Fault> faults() {
        return Set.of(Fault.SERVICE, Fault.CRASH);
    }

    /** A persistent counter that throws during recovery if a sequence number is missing. */
    private static final class Meter extends AbstractPersistentActor {
        private long turns;

        @Override
        public String persistenceId() {
            return "meter";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().match(String.class, event -> {
                if (lastSequenceNr() != ++turns) {
                    throw new IllegalStateException("event " + turns + " is missing");
                }
            }).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, turn -> persistAsync(turn, stored -> {
                turns++;
                getSender().tell("done: " + stored, getSelf());
            })).build();
        }
    }
}
