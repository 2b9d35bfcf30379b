package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.reunites;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.pubsub.Topic;

/** Publish-subscribe: the reader on each node confirms each bulletin that reaches it. */
public final class Bulletins {
    private Bulletins() {}

    public record Bulletin(int number, ActorRef<String> replyTo) implements JsonMessage {}

    private static ActorRef<Bulletin> start(ActorSystem<?> system) {
        ActorRef<Topic.Command<Bulletin>> topic =
                system.systemActorOf(Topic.create(Bulletin.class, "bulletins"), "topic", Props.empty());
        topic.tell(Topic.subscribe(system.systemActorOf(Behaviors.<Bulletin>receiveMessage(bulletin -> {
            bulletin.replyTo().tell("read " + bulletin.number());
            return Behaviors.same();
        }), "reader", Props.empty())));
        return system.systemActorOf(Behaviors.<Bulletin>receiveMessage(bulletin -> {
            topic.tell(Topic.publish(bulletin));
            return Behaviors.same();
        }), "editor", Props.empty());
    }

    static Scenario scenario() {
        return cluster(3, Bulletins::start)
                .clientsAsk((rng, client) -> new Bulletin(rng.number(), typedRef(client)))
                .check(staysAvailable(Duration.ofMinutes(1)), reunites(Duration.ofMinutes(2)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
