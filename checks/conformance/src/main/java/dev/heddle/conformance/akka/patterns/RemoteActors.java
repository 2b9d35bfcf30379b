package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.Deploy;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.pattern.Patterns;
import akka.remote.RemoteScope;
import akka.remote.routing.RemoteRouterConfig;
import akka.routing.RoundRobinGroup;
import akka.routing.RoundRobinPool;
import akka.stream.SinkRef;
import akka.stream.SourceRef;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import akka.util.Timeout;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.Reactions;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Patterns for actors that talk to another node. The second node acts as the server, and the first reports the outcome.
 */
final class RemoteActors {
    private RemoteActors() {}

    /** Starts an actor on the second node. Returns that actor on the first node, and null on the second node. */
    private static ActorRef server(Host host, Reactions.Handler handler) throws Exception {
        if (host.number() == 2) {
            host.actor("server", handler);
            return null;
        }
        return host.find(2, "server");
    }

    private static ActorRef greeter(Host host) throws Exception {
        return server(host, (context, message) -> reply(context, host.name()));
    }

    @Allows(value = "n2", nodes = 2)
    static Object ask(Host host) throws Exception {
        ActorRef greeter = greeter(host);
        return greeter == null ? null : answer(greeter, "hello");
    }

    @Allows(value = "n2", nodes = 2, config = "akka { actor.provider = remote }")
    static Object askWithoutCluster(Host host) throws Exception {
        return ask(host);
    }

    @Allows(value = "n2", nodes = 2)
    static Object askSelection(Host host) throws Exception {
        return greeter(host) == null ? null : await(Patterns.ask(host.select(2, "server"), "hello", PATIENCE));
    }

    @Allows(value = "ActorNotFound", nodes = 2)
    static Object resolveAbsentActor(Host host) throws Exception {
        return greeter(host) == null ? null : valueOrFailure(host.select(2, "absent").resolveOne(PATIENCE));
    }

    @Allows(value = "IllegalStateException", nodes = 2)
    static Object askAndFail(Host host) throws Exception {
        ActorRef refuser =
                server(host, (context, message) -> reply(context, new Status.Failure(new IllegalStateException())));
        return refuser == null ? null : valueOrFailure(Patterns.ask(refuser, "hello", PATIENCE));
    }

    @Allows(value = "n2", nodes = 2)
    static Object tellAndReply(Host host) throws Exception {
        ActorRef greeter = greeter(host);
        if (greeter == null) {
            return null;
        }
        Events events = new Events();
        greeter.tell("hello", host.actor(events.recorder()));
        return events.next();
    }

    @Allows(value = "computed", nodes = 2)
    static Object pipe(Host host) throws Exception {
        ActorRef computer = server(host, (context, message) -> {
            var result = CompletableFuture.supplyAsync(() -> "computed", context.getDispatcher());
            Patterns.pipe(result, context.getDispatcher()).to(context.getSender());
        });
        return computer == null ? null : answer(computer, "compute");
    }

    /** The third node replies to the first, which has never sent it an application message. */
    @Allows(value = "n3", nodes = 3)
    static Object forward(Host host) throws Exception {
        if (host.number() == 3) {
            host.greeter("greeter");
        } else if (host.number() == 2) {
            ActorRef greeter = host.find(3, "greeter");
            host.actor("relay", (context, message) -> greeter.forward(message, context));
        }
        return host.number() == 1 ? answer(host.find(2, "relay"), "hello") : null;
    }

    @Allows(value = "n2", nodes = 2)
    static Object typedAsk(Host host) throws Exception {
        if (host.number() == 2) {
            host.spawn("greeter", Greet.greeter(host));
            return null;
        }
        return Greet.ask(host, Adapter.toTyped(host.find(2, "greeter")));
    }

    @Allows(value = "adapted n2", nodes = 2)
    static Object typedMessageAdapter(Host host) throws Exception {
        if (host.number() == 2) {
            host.spawn("greeter", Greet.greeter(host));
            return null;
        }
        Events events = new Events();
        ActorRef greeter = host.find(2, "greeter");
        host.spawn(TypedPatterns.recorder(events,
                context -> tell(greeter, new Greet(context.messageAdapter(String.class, name -> "adapted " + name)))));
        return events.next();
    }

    @Allows(value = "last terminated", nodes = 2)
    static Object watch(Host host) throws Exception {
        ActorRef watched = server(host, (context, message) -> {
            reply(context, "last");
            context.stop(context.getSelf());
        });
        if (watched == null) {
            return null;
        }
        host.awaitCluster();
        Events events = new Events();
        host.actor(setup(context -> {
            context.watchWith(watched, "terminated").tell("stop", context.getSelf());
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(2);
    }

    @Allows(value = "true", nodes = 2)
    static Object gracefulStop(Host host) throws Exception {
        ActorRef greeter = greeter(host);
        host.awaitCluster();
        return greeter == null ? null : await(Patterns.gracefulStop(greeter, PATIENCE));
    }

    /** An actor that replies with the address of its node. */
    public static final class Locator extends AbstractActor {
        @Override
        public Receive createReceive() {
            Address own = Cluster.get(getContext().getSystem()).selfAddress();
            return receiveBuilder().matchAny(message -> reply(getContext(), own)).build();
        }
    }

    /** Returns the name of the node on which a {@link Locator} runs. */
    static String locate(Host host, ActorRef locator) throws Exception {
        return "n" + (host.addresses().indexOf(answer(locator, "where")) + 1);
    }

    @Allows(value = "n2", nodes = 2)
    static Object deployment(Host host) throws Exception {
        host.awaitCluster();
        Props deployed = Props.create(Locator.class).withDeploy(new Deploy(new RemoteScope(host.address(2))));
        return host.number() == 2 ? null : locate(host, host.actor(deployed));
    }

    @Allows(value = "n2", nodes = 2)
    static Object deployedPool(Host host) throws Exception {
        host.awaitCluster();
        var pool = new RemoteRouterConfig(new RoundRobinPool(2), List.of(host.address(2)));
        return host.number() == 2 ? null : locate(host, host.actor(pool.props(Props.create(Locator.class))));
    }

    @Allows(value = "n2", nodes = 2)
    static Object group(Host host) throws Exception {
        var group = new RoundRobinGroup(List.of(host.address(2) + "/user/server"));
        return greeter(host) == null ? null : answer(host.actor(group.props()), "hello");
    }

    @Allows(value = "[1, 2, 3]", nodes = 2)
    static Object sourceRef(Host host) throws Exception {
        ActorRef offerer = server(host, (context, message) -> reply(context,
                Source.range(1, 3).runWith(StreamRefs.sourceRef(), host.system())));
        if (offerer == null) {
            return null;
        }
        host.awaitCluster();
        return await(((SourceRef<?>) answer(offerer, "offer")).getSource().runWith(Sink.seq(), host.system()));
    }

    @Allows(value = "1 2 3", nodes = 2)
    @SuppressWarnings("unchecked")
    static Object sinkRef(Host host) throws Exception {
        ActorRef sender = server(host, (context, message) -> Source.range(1, 3)
                .runWith(((SinkRef<Integer>) message).getSink(), host.system()));
        if (sender == null) {
            return null;
        }
        host.awaitCluster();
        Events events = new Events();
        tell(sender, StreamRefs.sinkRef().to(Sink.foreach(events::add)).run(host.system()));
        return events.inOrder(3);
    }

    @Allows(value = "[n2, n2]", nodes = 2)
    static Object askFromStream(Host host) throws Exception {
        ActorRef greeter = greeter(host);
        return greeter == null ? null : await(Source.range(1, 2).ask(greeter, String.class, Timeout.create(PATIENCE))
                .runWith(Sink.seq(), host.system()));
    }

    /** The acknowledgements go to a stream stage, which is not an actor. */
    @Allows(value = "start 1 2 end", nodes = 2)
    static Object streamToActorWithBackpressure(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = server(host, (context, message) -> {
            events.add(message);
            reply(context, "ack");
        });
        if (receiver == null) {
            return events.inOrder(4);
        }
        Source.range(1, 2).runWith(
                Sink.actorRefWithBackpressure(receiver, "start", "ack", "end", failure -> "failed"), host.system());
        return null;
    }
}
