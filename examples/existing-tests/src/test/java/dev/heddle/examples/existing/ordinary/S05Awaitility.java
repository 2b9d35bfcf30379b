// Awaitility evaluates its condition on a thread of its own, and sleeps between attempts.
// Expected: always passes. A scheduler that supports only the test kit's waits rejects it or hangs.
package dev.heddle.examples.existing.ordinary;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S05Awaitility {
  final ActorTestKit kit = ActorTestKit.create();
  @AfterEach void shutDown() { kit.shutdownTestKit(); }

  @Test void delayedAdditionsArrive() {
    AtomicInteger sum = new AtomicInteger();
    ActorRef<Integer> adder = kit.spawn(Behaviors.<Integer>receive((context, n) -> {
      sum.addAndGet(n);
      if (n > 1) context.scheduleOnce(Duration.ofMillis(20), context.getSelf(), n - 1);
      return Behaviors.same();
    }));
    adder.tell(3);
    await().pollInterval(Duration.ofMillis(25)).atMost(Duration.ofSeconds(3)).until(() -> sum.get() == 6);
  }
}
