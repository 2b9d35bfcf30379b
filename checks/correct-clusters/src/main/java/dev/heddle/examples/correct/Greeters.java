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
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Sharded entities in memory, which passivate themselves when they are idle. */
public final class Greeters {
    private static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "Greeter");

    private Greeters() {}

    /** A message to a greeter. */
    public sealed interface Command extends JsonMessage {}

    public record Greet(String name, ActorRef<String> replyTo) implements Command {}

    private record Idle() implements Command {}

    private static Behavior<Command> greeter(ActorRef<ClusterSharding.ShardCommand> shard) {
        return Behaviors.setup(context -> {
            context.setReceiveTimeout(Duration.ofSeconds(10), new Idle());
            return Behaviors.receiveMessage(command -> {
                if (command instanceof Greet greet) {
                    greet.replyTo().tell("hello, " + greet.name());
                } else {
                    shard.tell(new ClusterSharding.Passivate<>(context.getSelf()));
                }
                return Behaviors.same();
            });
        });
    }

    static Scenario scenario() {
        return cluster(3,
                system -> ClusterSharding.get(system).init(Entity.of(KEY, entity -> greeter(entity.getShard()))))
                .clientsAsk((rng, client) -> new ShardingEnvelope<>(
                        "door" + rng.between(1, 6), new Greet("guest", typedRef(client))))
                .check(staysAvailable(Duration.ofMinutes(1)), repliesToEachCommand(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
