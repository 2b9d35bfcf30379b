package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Request;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;

/** Durable distributed data converges, and keeps each value that a majority has acknowledged. */
public final class DurableSet {
    private static final Key<ORSet<Integer>> KEY = ORSetKey.create("numbers");
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(3);

    private DurableSet() {}

    static Scenario scenario() {
        return Clusters.serving(ClientWorkload.set(), DurableSet::start)
                .config("pekko.cluster.distributed-data.durable.keys = [numbers]");
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        return Clusters.front(system, request -> {
            if (request instanceof Add add) {
                add(system, add);
            } else {
                read(system, request.replyTo());
            }
        });
    }

    private static void add(ActorSystem<?> system, Add add) {
        DistributedData data = DistributedData.get(system);
        AskPattern.<Replicator.Command, Replicator.UpdateResponse<ORSet<Integer>>>ask(data.replicator(),
                asker -> new Replicator.Update<>(KEY, ORSet.create(), new Replicator.WriteMajority(QUORUM_TIMEOUT),
                        asker, numbers -> numbers.add(data.selfUniqueAddress(), add.number())),
                Clusters.TIMEOUT, system.scheduler())
                .thenAccept(response -> {
                    if (response instanceof Replicator.UpdateSuccess) {
                        add.replyTo().tell(Numbers.NONE);
                    }
                });
    }

    /** Reads only this node's replica, so that the read does not repair it. */
    private static void read(ActorSystem<?> system, ActorRef<Numbers> replyTo) {
        AskPattern.<Replicator.Command, Replicator.GetResponse<ORSet<Integer>>>ask(
                DistributedData.get(system).replicator(),
                asker -> new Replicator.Get<>(KEY, Replicator.readLocal(), asker), Clusters.TIMEOUT, system.scheduler())
                .thenAccept(response -> replyTo.tell(response instanceof Replicator.GetSuccess<ORSet<Integer>> found
                        ? new Numbers(found.get(KEY).getElements().stream().sorted().toList())
                        : Numbers.NONE));
    }
}
