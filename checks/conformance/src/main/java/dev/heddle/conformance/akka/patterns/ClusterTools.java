package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.awaitCondition;
import static dev.heddle.conformance.akka.Reactions.props;
import static dev.heddle.conformance.akka.Reactions.repeat;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;

import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ddata.DistributedData;
import akka.cluster.ddata.GCounter;
import akka.cluster.ddata.GCounterKey;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.Replicator;
import akka.cluster.pubsub.DistributedPubSub;
import akka.cluster.pubsub.DistributedPubSubMediator;
import akka.cluster.routing.ClusterRouterGroup;
import akka.cluster.routing.ClusterRouterGroupSettings;
import akka.cluster.routing.ClusterRouterPool;
import akka.cluster.routing.ClusterRouterPoolSettings;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ClusterShardingSettings;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.cluster.singleton.ClusterSingletonProxy;
import akka.cluster.singleton.ClusterSingletonProxySettings;
import akka.pattern.Patterns;
import akka.routing.GetRoutees;
import akka.routing.RoundRobinGroup;
import akka.routing.RoundRobinPool;
import akka.routing.Routees;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Cluster membership and cluster tools. Each node uses its name as its role. */
final class ClusterTools {
    private static final Key<GCounter> VISITS = GCounterKey.create("visits");

    private ClusterTools() {}

    @Allows(value = "[n1] [n2]", nodes = 2)
    static Object memberEvents(Host host) throws Exception {
        Events events = new Events();
        ActorRef listener = host.actor((context, up) -> events.add(
                ((MemberUp) up).member().getRoles().stream().filter(role -> !role.startsWith("dc-")).toList()));
        Cluster.get(host.system()).subscribe(listener, ClusterEvent.initialStateAsEvents(), MemberUp.class);
        return events.sorted(2);
    }

    /** Shuts the second node down at the first node's request. Returns true on the second node. */
    private static boolean leavesOnRequest(Host host) throws Exception {
        host.awaitCluster();
        if (host.number() == 2) {
            host.actor("exit", (context, message) -> CoordinatedShutdown.get(host.system())
                    .runAll(CoordinatedShutdown.unknownReason()));
        }
        return host.number() == 2;
    }

    @Allows(value = "Exiting", nodes = 2)
    static Object coordinatedShutdownLeaves(Host host) throws Exception {
        if (leavesOnRequest(host)) {
            return null;
        }
        Events events = new Events();
        Cluster.get(host.system())
                .subscribe(host.actor(events.recorder()), ClusterEvent.initialStateAsEvents(), MemberRemoved.class);
        tell(host.find(2, "exit"), "exit");
        return ((MemberRemoved) events.next()).previousStatus();
    }

    @Allows(value = "terminated", nodes = 2)
    static Object watchLeavingNode(Host host) throws Exception {
        if (leavesOnRequest(host)) {
            return null;
        }
        Events events = new Events();
        ActorRef exit = host.find(2, "exit");
        host.actor(setup(context -> {
            tell(context.watchWith(exit, "terminated"), "exit");
            return (own, message) -> events.add(message);
        }));
        return events.next();
    }

    /** Returns a cluster-aware router as soon as it has a routee. */
    private static ActorRef withRoutee(ActorRef router) throws Exception {
        awaitCondition(() -> !((Routees) answer(router, GetRoutees.getInstance())).getRoutees().isEmpty());
        return router;
    }

    @Allows(value = "n2", nodes = 2)
    static Object clusterAwareGroup(Host host) throws Exception {
        host.greeter("greeter");
        if (host.number() == 2) {
            return null;
        }
        var settings = new ClusterRouterGroupSettings(10, List.of("/user/greeter"), false, Set.<String>of());
        var group = new ClusterRouterGroup(new RoundRobinGroup(List.<String>of()), settings);
        host.find(2, "greeter");
        return answer(withRoutee(host.actor(group.props())), "hello");
    }

    @Allows(value = "n2", nodes = 2)
    static Object clusterAwarePool(Host host) throws Exception {
        if (host.number() == 2) {
            return null;
        }
        var settings = new ClusterRouterPoolSettings(10, 1, false, Set.<String>of());
        var pool = new ClusterRouterPool(new RoundRobinPool(0), settings);
        return RemoteActors.locate(host, withRoutee(host.actor(pool.props(Props.create(RemoteActors.Locator.class)))));
    }

    @Allows(value = "news", nodes = 2)
    static Object publishAndSubscribe(Host host) throws Exception {
        ActorRef mediator = DistributedPubSub.get(host.system()).mediator();
        if (host.number() == 2) {
            repeat(host.system(), () -> tell(mediator, new DistributedPubSubMediator.Publish("topic", "news")));
            return null;
        }
        Events events = new Events();
        answer(mediator, new DistributedPubSubMediator.Subscribe("topic", host.actor(events.recorder())));
        return events.next();
    }

    @Allows(value = "n2", nodes = 2)
    static Object sendByMediator(Host host) throws Exception {
        ActorRef mediator = DistributedPubSub.get(host.system()).mediator();
        if (host.number() == 2) {
            tell(mediator, new DistributedPubSubMediator.Put(host.greeter("greeter")));
            return null;
        }
        awaitCondition(() -> answer(mediator, DistributedPubSubMediator.getCountInstance()).equals(1));
        return answer(mediator, new DistributedPubSubMediator.Send("/user/greeter", "hello", false));
    }

    /** Starts the manager of a singleton that replies with the name of its node. Returns a proxy. */
    private static ActorRef singletonProxy(Host host) {
        host.system().actorOf(ClusterSingletonManager.props(props((context, message) -> reply(context, host.name())),
                PoisonPill.getInstance(), ClusterSingletonManagerSettings.create(host.system())), "manager");
        return host.actor(
                ClusterSingletonProxy.props("/user/manager", ClusterSingletonProxySettings.create(host.system())));
    }

    @Allows(value = "n1", nodes = 2)
    static Object singleton(Host host) throws Exception {
        ActorRef proxy = singletonProxy(host);
        return host.number() == 1 ? null : answer(proxy, "hello");
    }

    /**
     * A message can get lost while the singleton moves, so the second node keeps asking until the reply comes from
     * itself.
     */
    @Allows(value = "n1 n2", nodes = 2)
    static Object singletonHandOver(Host host) throws Exception {
        ActorRef proxy = singletonProxy(host);
        if (host.number() == 1) {
            return null;
        }
        Object before = answer(proxy, "hello");
        host.awaitCluster();
        Cluster.get(host.system()).leave(host.address(1));
        awaitCondition(() -> valueOrFailure(Patterns.ask(proxy, "hello", Duration.ofMillis(300))).equals("n2"));
        return before + " " + answer(proxy, "hello");
    }

    @Allows(value = "n2", nodes = 2)
    static Object sharding(Host host) throws Exception {
        var byMessage = new ShardRegion.HashCodeMessageExtractor(10) {
            @Override
            public String entityId(Object message) {
                return message.toString();
            }
        };
        ActorRef region = ClusterSharding.get(host.system()).start("greeter",
                props((context, message) -> reply(context, host.name())),
                ClusterShardingSettings.create(host.system()).withRole("n2"), byMessage);
        return host.number() == 2 ? null : answer(region, "entity");
    }

    @Allows(value = "1", nodes = 2)
    static Object distributedDataByGossip(Host host) throws Exception {
        DistributedData data = DistributedData.get(host.system());
        if (host.number() == 2) {
            answer(data.replicator(), new Replicator.Update<>(VISITS, GCounter.empty(), Replicator.writeLocal(),
                    visits -> visits.increment(data.selfUniqueAddress(), 1)));
            return null;
        }
        Events events = new Events();
        tell(data.replicator(), new Replicator.Subscribe<>(VISITS, host.actor(events.recorder())));
        return ((Replicator.Changed<?>) events.next()).get(VISITS).getValue();
    }
}
