// A reply arrives just as its timeout is due. Cancelling does not remove a timeout that is in the mailbox.
// Expected: racy() can fail, with "timeout" after "answer". fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import java.time.Duration;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R14LateCancel {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }
  final TestKit probe = new TestKit(system);

  void exactlyOneOutcome(boolean guarded) throws InterruptedException {
    ActorRef request = system.actorOf(Props.create(Request.class, () -> new Request(guarded)));
    request.tell("start", probe.getRef());
    probe.expectMsg("started");
    Thread.sleep(20);
    request.tell("answer", probe.getRef());
    probe.expectMsgAnyOf("answer", "timeout");
    probe.expectNoMessage(Duration.ofMillis(20));
  }

  @Test @Tag("racy") void racy() throws InterruptedException { exactlyOneOutcome(false); }

  @Test void fixed() throws InterruptedException { exactlyOneOutcome(true); }

  static class Request extends AbstractActor {
    final boolean guarded;
    Cancellable timer;
    boolean over;
    Request(boolean guarded) { this.guarded = guarded; }
    void finish(String outcome) { over = true; timer.cancel(); getSender().tell(outcome, getSelf()); }
    @Override public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("start", m -> {
            timer = getContext().getSystem().scheduler()
                .scheduleOnce(Duration.ofMillis(20), getSelf(), "timeout", getContext().getDispatcher(), getSender());
            getSender().tell("started", getSelf());
          })
          .matchEquals("answer", m -> { if (!over) finish(m); })
          .matchEquals("timeout", m -> { if (!(guarded && over)) finish(m); })
          .build();
    }
  }
}
