// One static system and one actor serve both tests of the class; the second test builds on the first.
// Expected: both always pass. A scheduler that repeats a method without its class's set-up fails them.
package dev.heddle.examples.existing.ordinary;

import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.MethodName.class)
class S11SharedSystem {
  static ActorSystem system;
  static ActorRef tickets;

  @BeforeAll static void start() {
    system = ActorSystem.create();
    tickets = system.actorOf(Props.create(Tickets.class, Tickets::new), "tickets");
  }

  @AfterAll static void shutDown() { TestKit.shutdownActorSystem(system); }

  @Test void first() {
    TestKit probe = new TestKit(system);
    tickets.tell("next", probe.getRef());
    probe.expectMsg(1);
  }

  @Test void second() {
    TestKit probe = new TestKit(system);
    system.actorSelection("/user/tickets").tell("next", probe.getRef());
    probe.expectMsg(2);
  }

  static class Tickets extends AbstractActor {
    int last;
    @Override public Receive createReceive() {
      return receiveBuilder().matchEquals("next", m -> getSender().tell(++last, getSelf())).build();
    }
  }
}
