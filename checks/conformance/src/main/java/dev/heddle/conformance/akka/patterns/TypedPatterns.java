package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.repeat;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SpawnProtocol;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.pubsub.Topic;
import akka.pattern.StatusReply;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Typed actor patterns on one node. */
final class TypedPatterns {
    private static final Duration SHORT = Duration.ofMillis(20);

    private TypedPatterns() {}

    /** Returns an actor that runs a startup action and then records each message as an event. */
    static <M> Behavior<M> recorder(Events events, Consumer<ActorContext<M>> start) {
        return Behaviors.setup(context -> {
            start.accept(context);
            return events.typedRecorder();
        });
    }

    @Allows("n1")
    static Object ask(Host host) throws Exception {
        return Greet.ask(host, host.spawn(Greet.greeter(host)));
    }

    @Allows("n1")
    static Object askFromActor(Host host) throws Exception {
        Events events = new Events();
        ActorRef<Greet> greeter = host.spawn(Greet.greeter(host));
        host.spawn(recorder(events,
                context -> context.ask(String.class, greeter, PATIENCE, Greet::new, (name, failure) -> name)));
        return events.next();
    }

    @Allows("ErrorMessage")
    static Object askWithStatus(Host host) throws Exception {
        ActorRef<ActorRef<StatusReply<String>>> refuser = host.spawn(Behaviors.receiveMessage(replyTo -> {
            replyTo.tell(StatusReply.error("no"));
            return Behaviors.same();
        }));
        return valueOrFailure(AskPattern.<ActorRef<StatusReply<String>>, String>askWithStatus(
                refuser, replyTo -> replyTo, PATIENCE, host.typed().scheduler()));
    }

    @Allows("adapted n1")
    static Object messageAdapter(Host host) throws Exception {
        Events events = new Events();
        ActorRef<Greet> greeter = host.spawn(Greet.greeter(host));
        host.spawn(recorder(events,
                context -> greeter.tell(new Greet(context.messageAdapter(String.class, name -> "adapted " + name)))));
        return events.next();
    }

    @Allows("computed")
    static Object pipeToSelf(Host host) throws Exception {
        Events events = new Events();
        host.spawn(recorder(events, context -> context.pipeToSelf(
                CompletableFuture.supplyAsync(() -> "computed", context.getExecutionContext()),
                (value, failure) -> value)));
        return events.next();
    }

    @Allows("a b c")
    static Object stash(Host host) throws Exception {
        Events events = new Events();
        ActorRef<String> gate = host.spawn(Behaviors.withStash(10, stash -> Behaviors.receiveMessage(message -> {
            if (message.equals("open")) {
                return stash.unstashAll(events.typedRecorder());
            }
            stash.stash(message);
            return Behaviors.same();
        })));
        List.of("a", "b", "open", "c").forEach(gate::tell);
        return events.inOrder(3);
    }

    @Allows("tick tick tick")
    static Object timers(Host host) throws Exception {
        Events events = new Events();
        host.spawn(Behaviors.<String>withTimers(timers -> {
            timers.startTimerAtFixedRate("tick", SHORT);
            return events.typedRecorder();
        }));
        return events.inOrder(3);
    }

    @Allows("terminated")
    static Object watchWith(Host host) throws Exception {
        Events events = new Events();
        host.spawn(recorder(events, context -> {
            ActorRef<Object> child = context.spawnAnonymous(Behaviors.empty());
            context.watchWith(child, "terminated");
            context.stop(child);
        }));
        return events.next();
    }

    private static Object failAndGoOn(Host host, SupervisorStrategy strategy) throws Exception {
        Events events = new Events();
        Behavior<String> fragile = Behaviors.setup(context -> {
            events.add("started");
            return Behaviors.receiveMessage(message -> {
                events.add(message);
                if (message.equals("fail")) {
                    throw new IllegalStateException("on purpose");
                }
                return Behaviors.same();
            });
        });
        List.of("fail", "next").forEach(host.spawn(Behaviors.supervise(fragile).onFailure(strategy))::tell);
        return events.inOrder(4);
    }

    @Allows(value = "started fail started next", throwsOnPurpose = true)
    static Object restart(Host host) throws Exception {
        return failAndGoOn(host, SupervisorStrategy.restart());
    }

    @Allows(value = "started fail started next", throwsOnPurpose = true)
    static Object restartWithBackoff(Host host) throws Exception {
        return failAndGoOn(host, SupervisorStrategy.restartWithBackoff(SHORT, SHORT, 0.2));
    }

    @Allows("n1")
    static Object spawnProtocol(Host host) throws Exception {
        CompletionStage<ActorRef<Greet>> spawned = AskPattern.ask(host.spawn(SpawnProtocol.create()),
                replyTo -> new SpawnProtocol.Spawn<>(Greet.greeter(host), "greeter", Props.empty(), replyTo),
                PATIENCE, host.typed().scheduler());
        return Greet.ask(host, await(spawned));
    }

    @Allows("$a $b")
    static Object poolRouter(Host host) throws Exception {
        Events events = new Events();
        ActorRef<String> pool = host.spawn(Routers.pool(2, Behaviors.<String>receive((context, message) -> {
            events.add(context.getSelf().path().name());
            return Behaviors.same();
        })));
        List.of("first", "second").forEach(pool::tell);
        return events.sorted(2);
    }

    @Allows("n1")
    static Object groupRouter(Host host) throws Exception {
        Greet.register(host);
        Greet.lookUp(host);
        return Greet.ask(host, host.spawn(Routers.group(Greet.KEY)));
    }

    @Allows("n1")
    static Object receptionist(Host host) throws Exception {
        Greet.register(host);
        return Greet.ask(host, Greet.lookUp(host));
    }

    /** A topic drops messages until it learns of the subscriber, so the program publishes until one arrives. */
    @Allows("news")
    static Object topic(Host host) throws Exception {
        Events events = new Events();
        ActorRef<Topic.Command<String>> topic = host.spawn(Topic.create(String.class, "topic"));
        topic.tell(Topic.subscribe(host.spawn(events.typedRecorder())));
        repeat(host.system(), () -> topic.tell(Topic.publish("news")));
        return events.next();
    }

    @Allows("news")
    static Object eventStream(Host host) throws Exception {
        Events events = new Events();
        host.typed().eventStream().tell(new EventStream.Subscribe<>(String.class, host.spawn(events.typedRecorder())));
        host.typed().eventStream().tell(new EventStream.Publish<>("news"));
        return events.next();
    }
}
