import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;

/** A till that pays out more than it has. */
public class Till {
    record Withdraw(int cents) {}

    static class Drawer extends AbstractActor {
        int balance = 10;

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Withdraw.class, withdraw -> balance -= withdraw.cents).build();
        }
    }

    public static Scenario scenario() {
        var drawer = node("drawer", id -> new Drawer());
        return Scenario.of(drawer).clientsSend(drawer, rng -> new Withdraw(rng.between(1, 9)))
                .never("overdrawn", s -> s.of(drawer).balance < 0);
    }
}
