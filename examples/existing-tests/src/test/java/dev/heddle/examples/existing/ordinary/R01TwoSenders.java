// Two actors report to one probe, and the test expects the report with a head start to arrive first.
// Expected: racy() can fail, with "shipped" before "billed". fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R01TwoSenders {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }
  final TestKit probe = new TestKit(system);

  void placeOrder() {
    ActorRef billing = system.actorOf(Props.create(Step.class, () -> new Step("billed", probe.getRef())));
    ActorRef shipping = system.actorOf(Props.create(Step.class, () -> new Step("shipped", probe.getRef())));
    billing.tell("order", ActorRef.noSender());
    TestKit basket = new TestKit(system);
    for (int item = 0; item < 3; item++) {
      system.actorOf(Props.create(Step.class, () -> new Step("picked", basket.getRef()))).tell(item, basket.getRef());
      basket.expectMsg("picked");
    }
    shipping.tell("order", ActorRef.noSender());
  }

  @Test @Tag("racy") void racy() {
    placeOrder();
    probe.expectMsg("billed");
    probe.expectMsg("shipped");
  }

  @Test void fixed() {
    placeOrder();
    probe.expectMsgAllOf("billed", "shipped");
  }

  static class Step extends AbstractActor {
    final String result;
    final ActorRef next;
    Step(String result, ActorRef next) { this.result = result; this.next = next; }
    @Override public Receive createReceive() {
      return receiveBuilder().matchAny(m -> { next.tell(result, getSelf()); }).build();
    }
  }
}
