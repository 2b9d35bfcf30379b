package dev.heddle.examples.migration;

import akka.persistence.AbstractPersistentActor;

/** A queue that hands out each number once. Its command is its own name, and its events are the numbers. */
public final class TicketQueue extends AbstractPersistentActor {
    private int last;

    @Override
    public String persistenceId() {
        return "queue-" + getSelf().path().name();
    }

    @Override
    public Receive createReceiveRecover() {
        return receiveBuilder().match(Integer.class, number -> last = number).build();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(String.class, name -> persist(last + 1, number -> {
            last = number;
            getSender().tell(name + " " + number, getSelf());
        })).build();
    }
}
