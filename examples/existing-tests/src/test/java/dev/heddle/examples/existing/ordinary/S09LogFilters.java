// EventFilter and LoggingTestKit wait for the log entry of an actor that fails on purpose.
// Expected: both always pass. A scheduler that replaces the loggers, or reports every exception, fails them.
package dev.heddle.examples.existing.ordinary;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorKilledException;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Kill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.testkit.javadsl.EventFilter;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Test;

class S09LogFilters {
  @Test void eventFilter() {
    ActorSystem system = ActorSystem.create("test",
        ConfigFactory.parseString("pekko.loggers = [org.apache.pekko.testkit.TestEventListener]"));
    try {
      var victim = system.actorOf(Props.empty());
      new EventFilter(ActorKilledException.class, system).occurrences(1).intercept(() -> {
        victim.tell(Kill.getInstance(), null);
        return null;
      });
    } finally {
      TestKit.shutdownActorSystem(system);
    }
  }

  @Test void loggingTestKit() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      var victim = kit.spawn(Behaviors.<String>receiveMessage(text -> { throw new IllegalStateException(text); }));
      LoggingTestKit.error(IllegalStateException.class).expect(kit.system(), () -> {
        victim.tell("on purpose");
        return null;
      });
    } finally {
      kit.shutdownTestKit();
    }
  }
}
