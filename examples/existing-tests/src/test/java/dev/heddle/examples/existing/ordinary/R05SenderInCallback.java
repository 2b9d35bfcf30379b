// getSender() in a future's callback is right only if the future is already complete, as it usually is here.
// Expected: racy() can fail with a timeout, because the answer goes to dead letters. fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R05SenderInCallback {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }
  final TestKit probe = new TestKit(system);
  final CompletableFuture<String> greeting = CompletableFuture.supplyAsync(() -> "hello", system.dispatcher());
  final ActorRef greeter = system.actorOf(Props.create(Greeter.class, () -> new Greeter(greeting)));

  @Test @Tag("racy") void racy() {
    greeter.tell("read the sender late", probe.getRef());
    probe.expectMsg("hello");
  }

  @Test void fixed() {
    greeter.tell("read the sender now", probe.getRef());
    probe.expectMsg("hello");
  }

  static class Greeter extends AbstractActor {
    final CompletableFuture<String> greeting;
    Greeter(CompletableFuture<String> greeting) { this.greeting = greeting; }
    @Override public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("read the sender late", m -> greeting.thenAccept(text -> getSender().tell(text, getSelf())))
          .matchEquals("read the sender now", m -> {
            ActorRef asker = getSender();
            greeting.thenAccept(text -> asker.tell(text, getSelf()));
          })
          .build();
    }
  }
}
