package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.pattern.StatusReply;

/** A child for each request. It asks a sharded daybook, tries again a few times, replies, and stops. */
public final class Couriers {
    private static final int ATTEMPTS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private Couriers() {}

    private record Deliver(int entry, ActorRef<StatusReply<String>> replyTo) {}

    private static Behavior<Boolean> courier(Deliver job, int attempt) {
        return Behaviors.setup(context -> {
            context.pipeToSelf(
                    ClusterSharding.get(context.getSystem()).entityRefFor(Daybook.KEY, "book" + job.entry() % 5)
                            .<String>ask(replyTo -> new Daybook.Post(job.entry(), replyTo), TIMEOUT),
                    (reply, failure) -> failure == null);
            return Behaviors.receiveMessage(posted -> {
                if (!posted && attempt < ATTEMPTS) {
                    return courier(job, attempt + 1);
                }
                job.replyTo().tell(posted
                        ? StatusReply.success("delivered")
                        : StatusReply.error(new IllegalStateException("no reply")));
                return Behaviors.stopped();
            });
        });
    }

    private static ActorRef<Deliver> start(ActorSystem<?> system) {
        Daybook.startSharded(system);
        return system.systemActorOf(Behaviors.<Deliver>receive((context, job) -> {
            context.spawnAnonymous(courier(job, 1));
            return Behaviors.same();
        }), "depot", Props.empty());
    }

    static Scenario scenario() {
        return cluster(3, Couriers::start)
                .clientsAsk((rng, client) -> new Deliver(rng.number(), typedRef(client)))
                .check(staysAvailable(Duration.ofMinutes(1)), repliesToEachCommand(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
