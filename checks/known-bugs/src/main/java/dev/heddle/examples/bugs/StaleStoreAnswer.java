package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import dev.heddle.api.Scenario;

/**
 * A shard that has just restarted fails again.
 *
 * <p>The shard restarts if its remember-entities store times out. If the store's reply is already in the mailbox,
 * the new shard mistakes it for a message to an entity.
 */
final class StaleStoreAnswer {
    private static final EntityTypeKey<String> LAMP = EntityTypeKey.create(String.class, "Lamp");

    private StaleStoreAnswer() {}

    static Scenario scenario() {
        return cluster(2, StaleStoreAnswer::region)
                .clientsSend(rng -> new ShardingEnvelope<>("lamp" + rng.number(), "on"))
                .config("akka.cluster.sharding { remember-entities = on, number-of-shards = 2 }")
                .tolerates(PAUSE)
                .weight(dev.heddle.api.EventKind.PAUSE, 0.3);
    }

    private static ActorRef<ShardingEnvelope<String>> region(ActorSystem<?> system) {
        return ClusterSharding.get(system).init(Entity.of(LAMP, entity -> lamp()));
    }

    private static Behavior<String> lamp() {
        return Behaviors.receiveMessage(command -> Behaviors.same());
    }
}
