// Within one JVM a message is in the mailbox when tell returns, so causally later messages cannot overtake it.
// Expected: always passes. A scheduler that orders messages only per pair of sender and receiver fails it.
package dev.heddle.examples.existing.ordinary;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.testkit.TestActors;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S01CausalOrder {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }

  @Test void directMessageComesFirst() {
    TestKit probe = new TestKit(system);
    ActorRef a = system.actorOf(TestActors.forwardActorProps(probe.getRef()));
    ActorRef b = system.actorOf(TestActors.forwardActorProps(a));
    a.tell("direct", ActorRef.noSender());
    b.tell("through b", probe.getRef());
    probe.expectMsg("direct");
    probe.expectMsg("through b");
  }
}
