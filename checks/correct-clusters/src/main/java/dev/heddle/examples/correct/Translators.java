package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** A group router over the workers of all nodes, which the receptionist finds. */
public final class Translators {
    private static final ServiceKey<Translate> WORKERS = ServiceKey.create(Translate.class, "translators");

    private Translators() {}

    public record Translate(String word, ActorRef<String> replyTo) implements JsonMessage {}

    private static ActorRef<Translate> start(ActorSystem<?> system) {
        ActorRef<Translate> worker = system.systemActorOf(Behaviors.<Translate>receiveMessage(request -> {
            request.replyTo().tell(new StringBuilder(request.word()).reverse().toString());
            return Behaviors.same();
        }), "worker", Props.empty());
        system.receptionist().tell(Receptionist.register(WORKERS, worker));
        return system.systemActorOf(Routers.group(WORKERS).withRoundRobinRouting(), "router", Props.empty());
    }

    static Scenario scenario() {
        return cluster(3, Translators::start)
                .clientsAsk((rng, client) -> new Translate("word" + rng.between(1, 9), typedRef(client)))
                .check(staysAvailable(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
