package com.example;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RoomsTest {
    private final ActorSystem system = ActorSystem.create();
    private final TestKit probe = new TestKit(system);
    private final ActorRef rooms = system.actorOf(Props.create(Rooms.class, Rooms::new), "rooms");

    @Test
    void reopens() {
        ActorRef lobby = probe.watch(open("lobby"));
        system.stop(lobby);
        probe.expectTerminated(lobby);
        open("lobby");
    }

    private ActorRef open(String name) {
        rooms.tell(name, probe.getRef());
        return probe.expectMsgClass(ActorRef.class);
    }

    @AfterEach
    void shutDown() {
        TestKit.shutdownActorSystem(system);
    }
}
