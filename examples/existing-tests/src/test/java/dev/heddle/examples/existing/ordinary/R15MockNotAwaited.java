// The test verifies a mock after a reply, but the mock is called by an actor other than the one that replies.
// Expected: racy() can fail with "wanted but not invoked". fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R15MockNotAwaited {
  interface Mailer { void send(String address); }

  final ActorTestKit kit = ActorTestKit.create();
  @AfterEach void shutDown() { kit.shutdownTestKit(); }
  final Mailer mailer = mock(Mailer.class);
  final TestProbe<String> probe = kit.createTestProbe();

  void signUp() {
    ActorRef<String> welcome = kit.spawn(Behaviors.<String>receiveMessage(address -> {
      mailer.send(address);
      return Behaviors.same();
    }));
    welcome.tell("new@example.org");
    ActorRef<String> accounts = kit.spawn(Behaviors.<String>receiveMessage(address -> {
      probe.getRef().tell("created");
      return Behaviors.same();
    }));
    accounts.tell("new@example.org");
    probe.expectMessage("created");
  }

  @Test @Tag("racy") void racy() {
    signUp();
    verify(mailer).send("new@example.org");
  }

  @Test void fixed() {
    signUp();
    verify(mailer, timeout(3000)).send("new@example.org");
  }
}
