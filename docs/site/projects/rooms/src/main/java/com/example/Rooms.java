package com.example;

import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Terminated;

/** An actor that opens a room for each unused name. */
class Rooms extends AbstractActor {
    private final Set<String> names = new HashSet<>();

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(String.class, names::contains, name -> getSender().tell("taken", getSelf()))
                .match(String.class, this::open)
                .match(Terminated.class, room -> names.remove(room.getActor().path().name()))
                .build();
    }

    private void open(String name) {
        names.add(name);
        getSender().tell(getContext().watch(getContext().actorOf(Props.empty(), name)), getSelf());
    }
}
