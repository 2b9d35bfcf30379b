// The test sees a child's Terminated and asks for the same name again. The parent frees the name
// on its own Terminated, which may be behind the request in its mailbox.
// Expected: racy() can fail with the answer "taken". fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R03NameReuse {
  final ActorSystem system = ActorSystem.create();
  @AfterEach void shutDown() { TestKit.shutdownActorSystem(system); }
  final TestKit probe = new TestKit(system);
  final ActorRef rooms = system.actorOf(Props.create(Rooms.class, Rooms::new));

  ActorRef open() {
    rooms.tell("lobby", probe.getRef());
    return probe.expectMsgClass(ActorRef.class);
  }

  void close(ActorRef room) {
    probe.watch(room);
    system.stop(room);
    probe.expectTerminated(room);
  }

  @Test @Tag("racy") void racy() {
    close(open());
    open();
  }

  @Test void fixed() {
    close(open());
    probe.awaitAssert(this::open);
  }

  static class Rooms extends AbstractActor {
    final Set<String> names = new HashSet<>();
    @Override public Receive createReceive() {
      return receiveBuilder()
          .match(String.class, names::contains, name -> getSender().tell("taken", getSelf()))
          .match(String.class, name -> {
            names.add(name);
            getSender().tell(getContext().watch(getContext().actorOf(Props.empty(), name)), getSelf());
          })
          .match(Terminated.class, t -> names.remove(t.getActor().path().name()))
          .build();
    }
  }
}
