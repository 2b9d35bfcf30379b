// expectNoMessage must time out, and the expectMsg after it must not.
// Expected: always passes. A scheduler that treats waiting as deadlock, or ends waits early, fails it.
package dev.heddle.examples.existing.ordinary;

import java.time.Duration;
import org.apache.pekko.actor.AbstractActorWithStash;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S02NoMessage {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }

  @Test void gateHoldsMessagesUntilItOpens() {
    TestKit probe = new TestKit(system);
    ActorRef gate = system.actorOf(Props.create(Gate.class, Gate::new));
    gate.tell("parcel", probe.getRef());
    probe.expectNoMessage(Duration.ofMillis(100));
    gate.tell("open", probe.getRef());
    probe.expectMsg("parcel");
  }

  static class Gate extends AbstractActorWithStash {
    @Override public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("open", m -> {
            unstashAll();
            getContext().become(receiveBuilder().matchAny(any -> getSender().tell(any, getSelf())).build());
          })
          .matchAny(m -> stash())
          .build();
    }
  }
}
