// A handler counts a latch down before it writes the result. The race requires a preemption in the handler.
// Expected: racy() can fail, with no result. fixed() cannot fail.
package dev.heddle.examples.existing.ordinary;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class R13EarlyLatch {
  final ActorTestKit kit = ActorTestKit.create();
  @AfterEach void shutDown() { kit.shutdownTestKit(); }
  final CountDownLatch done = new CountDownLatch(1);
  volatile String result;

  void check(Behavior<String> worker) throws InterruptedException {
    kit.spawn(worker).tell("text");
    assertTrue(done.await(3, SECONDS));
    assertEquals("TEXT", result);
  }

  @Test @Tag("racy") void racy() throws InterruptedException {
    check(Behaviors.receiveMessage(text -> {
      done.countDown();
      result = text.toUpperCase(Locale.ROOT);
      return Behaviors.same();
    }));
  }

  @Test void fixed() throws InterruptedException {
    check(Behaviors.receiveMessage(text -> {
      result = text.toUpperCase(Locale.ROOT);
      done.countDown();
      return Behaviors.same();
    }));
  }
}
