// A TestActorRef handles a message inside tell, and the test reads and writes the actor's fields.
// Expected: always passes. A scheduler that delays every delivery fails it.
package dev.heddle.examples.existing.ordinary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.TestActorRef;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S07TestActorRef {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }

  @Test void stateIsVisibleAtOnce() {
    TestActorRef<Adder> adder = TestActorRef.create(system, Props.create(Adder.class, Adder::new));
    adder.tell(2, ActorRef.noSender());
    assertEquals(2, adder.underlyingActor().sum);
    adder.underlyingActor().sum = 10;
    adder.tell(3, ActorRef.noSender());
    assertEquals(13, adder.underlyingActor().sum);
    assertThrows(ArithmeticException.class, () -> adder.receive(Integer.MAX_VALUE));
  }

  static class Adder extends AbstractActor {
    int sum;
    @Override public Receive createReceive() {
      return receiveBuilder().match(Integer.class, n -> sum = Math.addExact(sum, n)).build();
    }
  }
}
