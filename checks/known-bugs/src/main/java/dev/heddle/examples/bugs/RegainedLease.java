package dev.heddle.examples.bugs;

import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.cluster.singleton.ClusterSingletonProxy;
import akka.cluster.singleton.ClusterSingletonProxySettings;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.time.Duration;

/**
 * A singleton that has lost its lease and regained it never gets a message again.
 *
 * <p>Its manager starts a new instance on the same node, but the proxies look for one only if the oldest node changes.
 */
final class RegainedLease extends AbstractActor {
    private RegainedLease() {}

    @Override
    public Receive createReceive() {
        return receiveBuilder().matchAny(request -> getSender().tell("noon", getSelf())).build();
    }

    static Scenario scenario() {
        return cluster(2, system -> startClock(system.classicSystem()))
                .config("akka.cluster.singleton.use-lease = akka.coordination.lease")
                // As in the Kubernetes lease for this version of Akka, one failed renewal loses the lease.
                .config("akka.coordination.lease.heartbeat-max-retries = 0")
                .clientsSend(rng -> "time")
                .tolerates(Fault.SERVICE)
                .check(staysAvailable(Duration.ofMinutes(1)));
    }

    private static ActorRef startClock(ActorSystem system) {
        system.actorOf(ClusterSingletonManager.props(Props.create(RegainedLease.class, RegainedLease::new),
                PoisonPill.getInstance(), ClusterSingletonManagerSettings.create(system)), "clock");
        return system.actorOf(
                ClusterSingletonProxy.props("/user/clock", ClusterSingletonProxySettings.create(system)), "proxy");
    }
}
