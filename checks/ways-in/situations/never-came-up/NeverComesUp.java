import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.io.IOException;
import java.net.Socket;

/** A service that logs a failed start and ends, because the scenario lacks its database. */
public class NeverComesUp {
    public static class Root extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("start", start -> {
                try {
                    new Socket("db", 5432).close();
                } catch (IOException e) {
                    getContext().getSystem().log().error(e, "cannot start");
                    getContext().getSystem().terminate();
                }
            }).build();
        }
    }

    public static Scenario scenario() {
        return Scenario
                .processes(1, () -> ActorSystem.create("app").actorOf(Props.create(Root.class)).tell("start", null))
                .tolerates(Fault.CRASH);
    }
}
