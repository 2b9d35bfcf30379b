package dev.heddle.examples.cluster;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.cluster.ddata.GCounterKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;

/** A cluster-wide visitor counter backed by distributed data. */
final class Visitors {
    private static final Key<GCounter> KEY = GCounterKey.create("visitors");

    private Visitors() {}

    static Behavior<String> create() {
        return Behaviors.setup(context -> {
            DistributedData data = DistributedData.get(context.getSystem());
            return Behaviors.receiveMessage(visitor -> {
                data.replicator().tell(new Replicator.Update<>(
                        KEY, GCounter.empty(), Replicator.writeLocal(), context.getSystem().ignoreRef(),
                        counter -> counter.increment(data.selfUniqueAddress(), 1)));
                return Behaviors.same();
            });
        });
    }
}
