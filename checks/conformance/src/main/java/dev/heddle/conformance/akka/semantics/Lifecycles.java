package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.props;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.semantics.Races.compute;

import akka.actor.AbstractActor;
import akka.actor.AbstractActor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.AllForOneStrategy;
import akka.actor.InvalidActorNameException;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.eventstream.EventStream;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.Patterns;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;

/** Starts, stops, restarts and watches, which are all asynchronous. */
final class Lifecycles {
    private Lifecycles() {}

    /** An actor that reports its messages and lifecycle hooks under its name, and fails on the message "fail". */
    private static final class Reporter extends AbstractActor {
        private final Events events;
        private final String name;

        Reporter(Events events, String name) {
            this.events = events;
            this.name = name;
        }

        static Props props(Events events, String name) {
            return Props.create(Reporter.class, () -> new Reporter(events, name));
        }

        @Override
        public void postRestart(Throwable reason) {
            events.add(name + "-restarted");
        }

        @Override
        public void postStop() {
            events.add(name + "-stopped");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("fail", fail -> {
                        throw new IllegalStateException("on purpose");
                    })
                    .match(Props.class, child -> getContext().actorOf(child))
                    .matchAny(events::add).build();
        }
    }

    private static String recreateChild(ActorContext context) {
        try {
            context.actorOf(Props.empty(), "child");
            return "free";
        } catch (InvalidActorNameException e) {
            return "taken";
        }
    }

    @Allows("taken")
    static Object nameInSameHandler(Host host) throws Exception {
        return answer(host.actor((context, message) -> {
            context.stop(context.actorOf(Props.empty(), "child"));
            reply(context, recreateChild(context));
        }), "go");
    }

    @Allows({"free", "taken"})
    static Object nameAtNextMessage(Host host) throws Exception {
        return answer(host.actor(setup(context -> {
            context.stop(context.actorOf(Props.empty(), "child"));
            compute();
            return (own, message) -> reply(own, recreateChild(own));
        })), "go");
    }

    @Allows("free")
    static Object nameAfterTerminated(Host host) throws Exception {
        Events events = new Events();
        host.actor(setup(context -> {
            context.stop(context.watch(context.actorOf(Props.empty(), "child")));
            return (own, terminated) -> events.add(recreateChild(own));
        }));
        return events.next();
    }

    private static Props announcer(Events events, String announcement) {
        return setup(context -> {
            events.add(announcement);
            return (own, message) -> {};
        });
    }

    @Allows({"message started", "started message"})
    static Object childStartOrNextMessage(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(setup(context -> {
            context.actorOf(announcer(events, "started"));
            return (own, message) -> events.add(message);
        })), "message");
        return events.inOrder(2);
    }

    @Allows({"a b", "b a"})
    static Object orderOfStarts(Host host) throws Exception {
        Events events = new Events();
        host.actor(setup(context -> {
            context.actorOf(announcer(events, "a"));
            context.actorOf(announcer(events, "b"));
            return (own, message) -> {};
        }));
        return events.inOrder(2);
    }

    /** An actor that subscribes on startup can miss an event that is published after {@code actorOf}. */
    @Allows({"news", "nothing"})
    static Object subscriptionAtStart(Host host) throws Exception {
        Events events = new Events();
        ActorRef listener = host.actor(setup(context -> {
            context.getSystem().getEventStream().subscribe(context.getSelf(), String.class);
            return (own, message) -> events.add(message);
        }));
        compute();
        host.system().getEventStream().publish("news");
        tell(listener, "nothing");
        return events.next();
    }

    /** The typed event stream is an actor, so a subscription is not yet in effect when {@code tell} returns. */
    @Allows({"news", "nothing"})
    static Object typedSubscription(Host host) throws Exception {
        Events events = new Events();
        var listener = host.spawn(events.<String>typedRecorder());
        host.typed().eventStream().tell(new EventStream.Subscribe<>(String.class, listener));
        compute();
        host.system().getEventStream().publish("news");
        listener.tell("nothing");
        return events.next();
    }

    @Allows({"a-stopped", "work"})
    static Object stopOvertakesMessage(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor((context, message) -> {
            ActorRef child = context.actorOf(Reporter.props(events, "a"));
            tell(child, "work");
            compute();
            context.stop(child);
        }), "go");
        return events.next();
    }

    @Allows("1 2 a-stopped")
    static Object poisonPillWaitsItsTurn(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(Reporter.props(events, "a")), 1, 2, PoisonPill.getInstance(), 3);
        return events.inOrder(3);
    }

    @Allows({"a-stopped b-stopped parent-stopped", "b-stopped a-stopped parent-stopped"})
    static Object childrenStopBeforeParent(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(Reporter.props(events, "parent")),
                Reporter.props(events, "a"), Reporter.props(events, "b"), PoisonPill.getInstance());
        return events.inOrder(3);
    }

    @Allows("last terminated")
    static Object terminatedAfterLastMessage(Host host) throws Exception {
        Events events = new Events();
        ActorRef watched = host.actor((context, message) -> {
            reply(context, "last");
            context.stop(context.getSelf());
        });
        host.actor(setup(context -> {
            context.watchWith(watched, "terminated").tell("stop", context.getSelf());
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(2);
    }

    @Allows({"a b", "b a"})
    static Object orderOfTerminations(Host host) throws Exception {
        Events events = new Events();
        host.actor(setup(context -> {
            context.stop(context.watchWith(context.actorOf(Props.empty()), "a"));
            context.stop(context.watchWith(context.actorOf(Props.empty()), "b"));
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(2);
    }

    /**
     * The second watch fires later than the first would. The cancelled first watch must not fire, although its actor
     * has already stopped.
     */
    @Allows("second")
    static Object unwatchDiscardsTerminated(Host host) throws Exception {
        Events events = new Events();
        ActorRef stopped = host.actor(Props.empty());
        await(Patterns.gracefulStop(stopped, PATIENCE));
        host.actor(setup(context -> {
            context.unwatch(context.watchWith(stopped, "first"));
            context.stop(context.watchWith(context.actorOf(Props.empty()), "second"));
            return (own, message) -> events.add(message);
        }));
        return events.next();
    }

    @Allows(value = "1 a-stopped a-restarted 2", throwsOnPurpose = true)
    static Object restartKeepsMailbox(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(Reporter.props(events, "a")), 1, "fail", 2);
        return events.inOrder(4);
    }

    private static final class AllForOne extends AbstractActor {
        AllForOne(Events events) {
            ActorRef sibling = getContext().actorOf(Reporter.props(events, "sibling"));
            tell(getContext().actorOf(props((context, message) -> {
                tell(sibling, "work");
                throw new IllegalStateException("on purpose");
            })), "go");
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return new AllForOneStrategy(DeciderBuilder.matchAny(failure -> SupervisorStrategy.restart()).build());
        }

        @Override
        public Receive createReceive() {
            return emptyBehavior();
        }
    }

    /** The restart of a sibling can overtake a message that was sent before the failure. */
    @Allows(value = {"sibling-stopped", "work"}, throwsOnPurpose = true)
    static Object restartOvertakesMessage(Host host) throws Exception {
        Events events = new Events();
        host.actor(Props.create(AllForOne.class, () -> new AllForOne(events)));
        return events.next();
    }
}
