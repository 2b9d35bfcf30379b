// Mockito's timeout() and after() poll with sleeps and the system clock, and Mockito generates classes.
// Expected: always passes. A scheduler that lets no actor run during these waits fails it.
package dev.heddle.examples.existing.ordinary;

import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S12MockitoTimeout {
  interface Store { boolean save(String value); }

  final ActorTestKit kit = ActorTestKit.create();
  @AfterEach void shutDown() { kit.shutdownTestKit(); }

  @Test void failedSaveIsRetriedOnce() {
    Store store = mock(Store.class);
    when(store.save("value")).thenReturn(false, true);
    ActorRef<String> saver = kit.spawn(Behaviors.<String>receive((context, value) -> {
      if (!store.save(value)) context.scheduleOnce(Duration.ofMillis(30), context.getSelf(), value);
      return Behaviors.same();
    }));
    saver.tell("value");
    verify(store, timeout(3000).times(2)).save("value");
    verify(store, after(50).times(2)).save("value");
  }
}
