// Two systems talk through Artery's TCP transport on the loopback interface, on ports that the system chooses.
// Expected: always passes. A scheduler that refuses sockets, or lets time run while bytes are under way, fails it.
package dev.heddle.examples.existing.ordinary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.testkit.TestActors;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S16Artery {
  static final Config REMOTE = ConfigFactory.parseString("""
      pekko.actor.provider = remote
      pekko.remote.warn-about-direct-use = off
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      """);
  final ActorSystem left = ActorSystem.create("left", REMOTE);
  final ActorSystem right = ActorSystem.create("right", REMOTE);

  @AfterEach void shutDown() {
    TestKit.shutdownActorSystem(left);
    TestKit.shutdownActorSystem(right);
  }

  @Test void echoKeepsTheOrder() {
    right.actorOf(TestActors.echoActorProps(), "echo");
    var address = ((ExtendedActorSystem) right).provider().getDefaultAddress();
    TestKit probe = new TestKit(left);
    var echo = left.actorSelection(address + "/user/echo");
    echo.tell("one", probe.getRef());
    echo.tell("two", probe.getRef());
    assertEquals(List.of("one", "two"), probe.receiveN(2, Duration.ofSeconds(20)));
  }
}
