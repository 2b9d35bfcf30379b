package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.echo;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;

import akka.Done;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.AbstractFSM;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.DeadLetter;
import akka.actor.Identify;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.pattern.StatusReply;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Classic actor patterns on one node. */
final class ClassicActors {
    private static final Duration SHORT = Duration.ofMillis(20);

    private ClassicActors() {}

    @Allows("hello")
    static Object ask(Host host) throws Exception {
        return await(Patterns.ask(host.actor(echo()), "hello", PATIENCE));
    }

    @Allows("AskTimeoutException")
    static Object askTimeout(Host host) throws Exception {
        return valueOrFailure(Patterns.ask(host.actor(Props.empty()), "hello", SHORT));
    }

    @Allows("ErrorMessage")
    static Object askWithStatus(Host host) throws Exception {
        ActorRef refuser = host.actor((context, message) -> reply(context, StatusReply.error("no")));
        return valueOrFailure(Patterns.askWithStatus(refuser, "hello", PATIENCE));
    }

    @Allows("computed")
    static Object pipe(Host host) throws Exception {
        return answer(host.actor((context, message) -> {
            var result = CompletableFuture.supplyAsync(() -> "computed", context.getDispatcher());
            Patterns.pipe(result, context.getDispatcher()).to(context.getSender());
        }), "compute");
    }

    @Allows("hello")
    static Object forward(Host host) throws Exception {
        ActorRef echo = host.actor(echo());
        return answer(host.actor((context, message) -> echo.forward(message, context)), "hello");
    }

    @Allows("a b")
    static Object selectionWithWildcard(Host host) throws Exception {
        Events events = new Events();
        List.of("a", "b").forEach(name -> host.actor("worker-" + name, (context, message) -> events.add(name)));
        host.system().actorSelection("/user/worker-*").tell("work", ActorRef.noSender());
        return events.sorted(2);
    }

    @Allows("true false")
    static Object identify(Host host) throws Exception {
        host.greeter("present");
        Events events = new Events();
        for (String path : List.of("/user/present", "/user/absent")) {
            Object identity = await(Patterns.ask(host.system().actorSelection(path), new Identify(1), PATIENCE));
            events.add(((ActorIdentity) identity).getActorRef().isPresent());
        }
        return events.inOrder(2);
    }

    /** An actor that defers all requests until it is opened. */
    private static final class Gate extends AbstractActorWithStash {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("open", open -> {
                unstashAll();
                getContext().become(receiveBuilder().matchAny(request -> reply(getContext(), "served")).build());
            }).matchAny(request -> stash()).build();
        }
    }

    @Allows("served")
    static Object stashAndBecome(Host host) throws Exception {
        ActorRef gate = host.actor(Props.create(Gate.class, Gate::new));
        CompletionStage<Object> answer = Patterns.ask(gate, "request", PATIENCE);
        tell(gate, "open");
        return await(answer);
    }

    /** A turnstile that opens for a coin and locks again after a while. */
    private static final class Turnstile extends AbstractFSM<String, Events> {
        Turnstile(Events events) {
            startWith("locked", events);
            when("locked", matchEventEquals("coin", (coin, data) -> goTo("open")));
            when("open", SHORT, matchEventEquals(StateTimeout(), (timeout, data) -> goTo("locked")));
            onTransition((from, to) -> {
                if (!from.equals(to)) {
                    events.add(to);
                }
            });
            initialize();
        }
    }

    @Allows("open locked")
    static Object finiteStateMachine(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(Props.create(Turnstile.class, () -> new Turnstile(events))), "coin");
        return events.inOrder(2);
    }

    private static final class Ticker extends AbstractActorWithTimers {
        private final Events events;

        Ticker(Events events) {
            this.events = events;
            getTimers().startTimerWithFixedDelay("key", "tick", SHORT);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(events::add).build();
        }
    }

    @Allows("tick tick tick")
    static Object timers(Host host) throws Exception {
        Events events = new Events();
        host.actor(Props.create(Ticker.class, () -> new Ticker(events)));
        return events.inOrder(3);
    }

    @Allows("ReceiveTimeout")
    static Object receiveTimeout(Host host) throws Exception {
        Events events = new Events();
        host.actor(setup(context -> {
            context.setReceiveTimeout(SHORT);
            return (own, message) -> events.add(message);
        }));
        return events.next();
    }

    @Allows("terminated")
    static Object watch(Host host) throws Exception {
        Events events = new Events();
        ActorRef watched = host.actor(Props.empty());
        host.actor(setup(context -> {
            context.watchWith(watched, "terminated");
            return (own, message) -> events.add(message);
        }));
        tell(watched, PoisonPill.getInstance());
        return events.next();
    }

    @Allows("true")
    static Object gracefulStop(Host host) throws Exception {
        return await(Patterns.gracefulStop(host.actor(Props.empty()), PATIENCE));
    }

    @Allows("news")
    static Object eventStream(Host host) throws Exception {
        Events events = new Events();
        host.system().getEventStream().subscribe(host.actor(events.recorder()), String.class);
        host.system().getEventStream().publish("news");
        return events.next();
    }

    @Allows("too late")
    static Object deadLetters(Host host) throws Exception {
        Events events = new Events();
        ActorRef stopped = host.actor(Props.empty());
        await(Patterns.gracefulStop(stopped, PATIENCE));
        host.system().getEventStream().subscribe(host.actor(events.recorder()), DeadLetter.class);
        tell(stopped, "too late");
        return ((DeadLetter) events.next()).message();
    }

    @Allows(value = "unbind drain terminated", needsOwnSystem = true)
    static Object coordinatedShutdown(Host host) throws Exception {
        Events events = new Events();
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(host.system());
        Function<String, Supplier<CompletionStage<Done>>> task = name -> () -> {
            events.add(name);
            return CompletableFuture.completedFuture(Done.done());
        };
        shutdown.addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "drain", task.apply("drain"));
        shutdown.addTask(CoordinatedShutdown.PhaseServiceUnbind(), "unbind", task.apply("unbind"));
        host.system().registerOnTermination(() -> events.add("terminated"));
        shutdown.runAll(CoordinatedShutdown.unknownReason());
        return events.inOrder(3);
    }
}
