package dev.heddle.conformance.akka;

import static dev.heddle.conformance.akka.Reactions.await;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.conformance.Allows;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * The node on which a program runs.
 *
 * @param number the 1-based number of this node
 * @param addresses the addresses of all nodes in node order; empty if the program has one node
 */
public record Host(ActorSystem system, int number, List<Address> addresses) {
    /** The common settings. They allow for the different version of Pekko's test kit; see pom.xml. */
    private static final String ALL = "akka { fail-mixed-versions = off }";

    /** The cluster settings, with shorter intervals than the defaults so that a run takes about a second. */
    private static final String CLUSTER = """
            akka {
              actor { provider = cluster, allow-java-serialization = on, warn-about-java-serializer-usage = off }
              cluster {
                seed-node-timeout = 300ms
                periodic-tasks-initial-delay = 100ms
                gossip-interval = 200ms
                leader-actions-interval = 100ms
                pub-sub.gossip-interval = 200ms
                distributed-data { gossip-interval = 200ms, notify-subscribers-interval = 100ms }
                typed.receptionist.distributed-data { gossip-interval = 200ms, notify-subscribers-interval = 100ms }
                singleton-proxy.singleton-identification-interval = 200ms
                sharding.retry-interval = 200ms
              }
            }
            """;

    /** Returns the program settings that are the same with and without Heddle. */
    static Config config(Allows program) {
        return ConfigFactory.parseString(program.config())
                .withFallback(ConfigFactory.parseString(program.nodes() > 1 ? CLUSTER : ""))
                .withFallback(ConfigFactory.parseString(ALL));
    }

    /** Creates the actor system of a node. The node uses its {@link #name} as its cluster role. */
    static ActorSystem createSystem(String name, int number, Config config) {
        Config role = ConfigFactory.parseString("akka { cluster.roles = [n" + number + "] }");
        return ActorSystem.create(name, role.withFallback(config));
    }

    public akka.actor.typed.ActorSystem<Void> typed() {
        return Adapter.toTyped(system);
    }

    public Address address(int node) {
        return addresses.get(node - 1);
    }

    /** Returns {@code n1}, {@code n2} and so on. */
    public String name() {
        return "n" + number;
    }

    public ActorRef actor(Props props) {
        return system.actorOf(props);
    }

    public ActorRef actor(Reactions.Handler handler) {
        return system.actorOf(Reactions.props(handler));
    }

    public ActorRef actor(String name, Reactions.Handler handler) {
        return system.actorOf(Reactions.props(handler), name);
    }

    /** Starts an actor that replies to each message with the name of this node. */
    public ActorRef greeter(String name) {
        return actor(name, (context, message) -> Reactions.reply(context, name()));
    }

    public <M> akka.actor.typed.ActorRef<M> spawn(Behavior<M> behavior) {
        return Adapter.spawnAnonymous(system, behavior);
    }

    public <M> akka.actor.typed.ActorRef<M> spawn(String name, Behavior<M> behavior) {
        return Adapter.spawn(system, behavior, name);
    }

    /** Returns a selection for a top-level actor on a node. */
    public ActorSelection select(int node, String name) {
        return system.actorSelection(address(node) + "/user/" + name);
    }

    /** Waits until a node has a top-level actor with this name, and returns the actor. */
    public ActorRef find(int node, String name) throws Exception {
        return Reactions.poll(() -> await(
                select(node, name).resolveOne(Duration.ofMillis(500)).exceptionally(notYet -> null)));
    }

    /** Waits until this node sees that all nodes are up. */
    public void awaitCluster() throws Exception {
        Reactions.awaitCondition(() -> addresses.size() == StreamSupport
                .stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up()).count());
    }
}
