package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.poll;
import static dev.heddle.conformance.akka.Reactions.repeat;
import static dev.heddle.conformance.akka.Reactions.setup;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.pubsub.Topic;
import akka.cluster.ddata.GCounter;
import akka.cluster.ddata.GCounterKey;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.typed.javadsl.DistributedData;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.sharding.typed.ShardedDaemonProcessSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.Optional;

/** The typed cluster tools. Each node uses its name as its role. */
final class TypedClusterTools {
    private static final EntityTypeKey<Greet> GREETER = EntityTypeKey.create(Greet.class, "greeter");
    private static final Key<GCounter> VISITS = GCounterKey.create("visits");

    private TypedClusterTools() {}

    @Allows(value = "n2", nodes = 2)
    static Object receptionist(Host host) throws Exception {
        if (host.number() == 2) {
            Greet.register(host);
            return null;
        }
        return Greet.ask(host, Greet.lookUp(host));
    }

    @Allows(value = "n2", nodes = 2)
    static Object groupRouter(Host host) throws Exception {
        if (host.number() == 2) {
            Greet.register(host);
            return null;
        }
        Greet.lookUp(host);
        return Greet.ask(host, host.spawn(Routers.group(Greet.KEY)));
    }

    @Allows(value = "news", nodes = 2)
    static Object topic(Host host) throws Exception {
        ActorRef<Topic.Command<String>> topic = host.spawn(Topic.create(String.class, "topic"));
        if (host.number() == 2) {
            repeat(host.system(), () -> topic.tell(Topic.publish("news")));
            return null;
        }
        Events events = new Events();
        topic.tell(Topic.subscribe(host.spawn(events.typedRecorder())));
        return events.next();
    }

    @Allows(value = "n1", nodes = 2)
    static Object singleton(Host host) throws Exception {
        var proxy = ClusterSingleton.get(host.typed()).init(SingletonActor.of(Greet.greeter(host), "greeter"));
        return host.number() == 1 ? null : Greet.ask(host, proxy);
    }

    @Allows(value = "n2", nodes = 2)
    static Object sharding(Host host) throws Exception {
        ClusterSharding sharding = ClusterSharding.get(host.typed());
        sharding.init(Entity.of(GREETER, entity -> Greet.greeter(host)).withRole("n2"));
        return host.number() == 2 ? null : await(sharding.entityRefFor(GREETER, "entity").ask(Greet::new, PATIENCE));
    }

    @Allows(value = "started stopped started", nodes = 2)
    static Object passivation(Host host) throws Exception {
        Events events = new Events();
        var key = EntityTypeKey.create(String.class, "sleeper");
        ClusterSharding sharding = ClusterSharding.get(host.typed());
        sharding.init(Entity.of(key, entity -> Behaviors.<String>setup(context -> {
            events.add("started");
            entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
            return Behaviors.receiveMessage(message -> message.equals("stop")
                    ? Behaviors.stopped(() -> events.add("stopped"))
                    : Behaviors.same());
        })).withStopMessage("stop").withRole("n1"));
        if (host.number() == 2) {
            repeat(host.system(), () -> sharding.entityRefFor(key, "entity").tell("wake up"));
            return null;
        }
        return events.inOrder(3);
    }

    @Allows(value = "0 1", nodes = 2, config = """
            akka { cluster.sharded-daemon-process { keep-alive-interval = 200ms, sharding.retry-interval = 200ms } }""")
    static Object shardedDaemonProcess(Host host) throws Exception {
        Events events = new Events();
        var settings = ShardedDaemonProcessSettings.create(host.typed()).withRole("n2");
        ShardedDaemonProcess.get(host.typed()).init(String.class, "daemon", 2,
                number -> TypedPatterns.recorder(events, context -> events.add(number)), settings, Optional.empty());
        return host.number() == 1 ? null : events.sorted(2);
    }

    /** Each node writes to all nodes, and then the first node reads until it has seen both writes. */
    @Allows(value = "3", nodes = 2)
    static Object distributedData(Host host) throws Exception {
        DistributedData data = DistributedData.get(host.typed());
        Scheduler scheduler = host.typed().scheduler();
        host.awaitCluster();
        await(AskPattern.<Replicator.Command, Replicator.UpdateResponse<GCounter>>ask(data.replicator(),
                replyTo -> new Replicator.Update<>(VISITS, GCounter.empty(), new Replicator.WriteAll(PATIENCE), replyTo,
                        visits -> visits.increment(data.selfUniqueAddress(), host.number())),
                PATIENCE, scheduler));
        return host.number() == 2 ? null : poll(() -> {
            var response = await(AskPattern.<Replicator.Command, Replicator.GetResponse<GCounter>>ask(data.replicator(),
                    replyTo -> new Replicator.Get<>(VISITS, new Replicator.ReadMajority(PATIENCE), replyTo),
                    PATIENCE, scheduler));
            int visits = ((Replicator.GetSuccess<GCounter>) response).get(VISITS).getValue().intValue();
            return visits > 1 ? visits : null;
        });
    }
}
