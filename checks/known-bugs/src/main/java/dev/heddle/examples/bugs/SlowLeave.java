package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.akka.Actors.cluster;

import akka.Done;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.pattern.Patterns;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A node that leaves slowly shuts down the remaining nodes.
 *
 * <p>While leaving, the node reports another node as unreachable, so the cluster cannot remove it. The node's cluster
 * extension then stops, and quarantines all members. When a member sends the node a message, it learns of its
 * quarantine and shuts down.
 */
final class SlowLeave {

    private SlowLeave() {}

    /** An actor that greets all members every second, and records whether its own node is downed. */
    static final class Greeter extends AbstractActorWithTimers {
        private final Cluster cluster = Cluster.get(getContext().getSystem());
        private boolean downed;

        Greeter() {
            getTimers().startTimerWithFixedDelay("tick", "tick", Duration.ofSeconds(1));
            cluster.subscribe(getSelf(), ClusterEvent.MemberDowned.class);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("tick",
                            tick -> cluster.state().getMembers()
                                    .forEach(member -> getContext().actorSelection(member.address() + "/user/greeter")
                                            .tell("hello", getSelf())))
                    .match(ClusterEvent.MemberDowned.class,
                            event -> downed |= event.member().address().equals(cluster.selfAddress()))
                    .build();
        }
    }

    static Scenario scenario() {
        return cluster(3, system -> start(system.classicSystem()))
                .config("""
                        akka {
                          cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
                          coordinated-shutdown.default-phase-timeout = 30s
                        }
                        """)
                .never("downs-itself", s -> s.all(Greeter.class).stream().anyMatch(greeter -> greeter.downed))
                .tolerates(SHUTDOWN, PARTITION);
    }

    private static Object start(ActorSystem system) {
        takes(system, CoordinatedShutdown.PhaseClusterExiting(), Duration.ofSeconds(8));
        takes(system, CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), Duration.ofSeconds(20));
        return system.actorOf(Props.create(Greeter.class, Greeter::new), "greeter");
    }

    private static void takes(ActorSystem system, String phase, Duration time) {
        CoordinatedShutdown.get(system).addTask(phase, "slow",
                () -> Patterns.after(time, system, () -> CompletableFuture.completedFuture(Done.getInstance())));
    }
}
