import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import org.junit.jupiter.api.Test;

/** A scenario in which nothing happens, because it has no clients. */
class IdleTest {
    static class Waiter extends AbstractActor {
        @Override
        public Receive createReceive() {
            return emptyBehavior();
        }
    }

    @Test
    void waits() {
        Heddle.settings().executions(10).fuzz(() -> Scenario.of(node("waiter", n -> new Waiter())));
    }
}
