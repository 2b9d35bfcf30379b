package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.examples.guarantees.Wire.Request;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** A singleton with a lease never runs twice, so its persistent list is linearizable. */
public final class LeasedSingleton {
    private LeasedSingleton() {}

    static Scenario scenario() {
        return Clusters.serving(ClientWorkload.list(), LeasedSingleton::start).config("""
                pekko.cluster.singleton.use-lease = "pekko.coordination.lease.kubernetes"
                pekko.coordination.lease.kubernetes {
                  lease-class = "org.apache.pekko.coordination.lease.kubernetes.KubernetesLease"
                  heartbeat-timeout = 120s
                  heartbeat-interval = 12s
                  lease-operation-timeout = 5s
                }""");
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(Behaviors.<Request>setup(context -> new NumberList("only")), "list"));
    }
}
