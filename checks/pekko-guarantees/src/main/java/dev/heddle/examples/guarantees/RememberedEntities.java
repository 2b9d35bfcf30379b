package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Request;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Remembered entities are restarted after a rebalance or a crash, without a message. Adding a number starts an entity,
 * and a read lists the entities that are running.
 */
public final class RememberedEntities {
    private static final EntityTypeKey<Add> KEY = EntityTypeKey.create(Add.class, "Number");
    private static final ServiceKey<Add> RUNNING = ServiceKey.create(Add.class, "running");

    private RememberedEntities() {}

    static Scenario scenario(Setup setup) {
        String store = setup.option("store", "eventsourced|ddata", "the store of the entities' ids", "eventsourced");
        return Clusters.serving(ClientWorkload.set(), RememberedEntities::start).config("""
                pekko.cluster.sharding {
                  number-of-shards = 6
                  remember-entities = on
                  remember-entities-store = %s
                  journal-plugin-id = jdbc-journal
                  snapshot-plugin-id = jdbc-snapshot-store
                  snapshot-after = 5
                }""".formatted(store));
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        ActorRef<ShardingEnvelope<Add>> region = ClusterSharding.get(system).init(Entity.of(KEY, context -> entity()));
        return Clusters.front(system, request -> {
            if (request instanceof Add add) {
                region.tell(new ShardingEnvelope<>(Integer.toString(add.number()), add));
            } else {
                replyWithRunning(system, request.replyTo());
            }
        });
    }

    private static Behavior<Add> entity() {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(RUNNING, context.getSelf()));
            return Behaviors.receiveMessage(add -> {
                add.replyTo().tell(Numbers.NONE);
                return Behaviors.same();
            });
        });
    }

    private static void replyWithRunning(ActorSystem<?> system, ActorRef<Numbers> replyTo) {
        AskPattern.<Receptionist.Command, Receptionist.Listing>ask(system.receptionist(),
                asker -> Receptionist.find(RUNNING, asker), Clusters.TIMEOUT, system.scheduler())
                .thenAccept(listing -> replyTo.tell(new Numbers(listing.getServiceInstances(RUNNING).stream()
                        .map(entity -> Integer.valueOf(entity.path().name())).distinct().sorted().toList())));
    }
}
