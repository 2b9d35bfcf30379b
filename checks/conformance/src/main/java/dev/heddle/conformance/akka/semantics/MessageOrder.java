package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.semantics.Races.compute;

import akka.actor.AbstractActorWithStash;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.pattern.Patterns;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.io.Serializable;
import java.util.concurrent.CompletableFuture;

/** The message orderings that Akka guarantees, and those that it leaves unspecified. */
final class MessageOrder {
    private MessageOrder() {}

    /** Returns an actor that forwards each message. */
    private static ActorRef relay(Host host, ActorRef receiver) {
        return host.actor((context, message) -> receiver.forward(message, context));
    }

    @Allows("1 2 3 4 5")
    static Object onePair(Host host) throws Exception {
        Events events = new Events();
        tell(relay(host, host.actor(events.recorder())), 1, 2, 3, 4, 5);
        return events.inOrder(5);
    }

    /**
     * A message is in the mailbox when {@code tell} returns, so nothing triggered by a later message can overtake it.
     */
    @Allows("direct relayed")
    static Object directThenRelayed(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        tell(receiver, "direct");
        tell(relay(host, receiver), "relayed");
        return events.inOrder(2);
    }

    @Allows({"direct relayed", "relayed direct"})
    static Object relayedThenDirect(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        tell(relay(host, receiver), "relayed");
        compute();
        tell(receiver, "direct");
        return events.inOrder(2);
    }

    @Allows("init work")
    static Object messageToSelfBeforeReady(Host host) throws Exception {
        Events events = new Events();
        ActorRef boss = host.actor((context, ready) -> reply(context, "work"));
        host.actor(setup(context -> {
            tell(context.getSelf(), "init");
            boss.tell("ready", context.getSelf());
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(2);
    }

    @Allows({"init work", "work init"})
    static Object messageToSelfAtStart(Host host) throws Exception {
        Events events = new Events();
        ActorRef worker = host.actor(setup(context -> {
            tell(context.getSelf(), "init");
            return (own, message) -> events.add(message);
        }));
        compute();
        tell(worker, "work");
        return events.inOrder(2);
    }

    @Allows({"a b", "b a"})
    static Object twoSenders(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        tell(relay(host, receiver), "a");
        tell(relay(host, receiver), "b");
        return events.inOrder(2);
    }

    @Allows({"a b", "b a"})
    static Object twoReceivers(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(events.recorder()), "a");
        tell(host.actor(events.recorder()), "b");
        return events.inOrder(2);
    }

    /** Another sender's message can come between two messages sent by one handler. */
    @Allows({"1 2 x", "1 x 2", "x 1 2"})
    static Object betweenTwoSends(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        tell(host.actor((context, message) -> {
            tell(receiver, 1);
            compute();
            tell(receiver, 2);
        }), "go");
        tell(relay(host, receiver), "x");
        return events.inOrder(3);
    }

    /** The receiver can handle a message before the sender's handler has ended. */
    @Allows({"handled returned", "returned handled"})
    static Object receiverBeforeEndOfHandler(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        tell(host.actor((context, message) -> {
            tell(receiver, "handled");
            compute();
            events.add("returned");
        }), "go");
        return events.inOrder(2);
    }

    @Allows({"piped told", "told piped"})
    static Object pipeThenTell(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        var dispatcher = host.system().getDispatcher();
        Patterns.pipe(CompletableFuture.supplyAsync(() -> "piped", dispatcher), dispatcher).to(receiver);
        compute();
        tell(receiver, "told");
        return events.inOrder(2);
    }

    private static final class Stasher extends AbstractActorWithStash {
        private final Events events;

        Stasher(Events events) {
            this.events = events;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("open", open -> {
                unstashAll();
                getContext().become(receiveBuilder().matchAny(events::add).build());
            }).matchAny(message -> stash()).build();
        }
    }

    @Allows("1 2 3 4")
    static Object unstashedBeforeMailbox(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(Props.create(Stasher.class, () -> new Stasher(events))), 1, 2, "open", 3, 4);
        return events.inOrder(4);
    }

    @Allows(value = "1 2 3 4 5", nodes = 2)
    static Object onePairAcrossNodes(Host host) throws Exception {
        if (host.number() == 1) {
            tell(host.find(2, "receiver"), 1, 2, 3, 4, 5);
            return null;
        }
        Events events = new Events();
        host.system().actorOf(events.recorder(), "receiver");
        return events.inOrder(5);
    }

    private record Unreadable() implements Serializable {
        private Object readResolve() {
            throw new IllegalStateException("on purpose");
        }
    }

    /** A message that cannot be serialized or deserialized is dropped, and the later messages still arrive. */
    @Allows(value = "1 2", nodes = 2, throwsOnPurpose = true)
    static Object gapsAcrossNodes(Host host) throws Exception {
        if (host.number() == 1) {
            tell(host.find(2, "receiver"), 1, new Object(), new Unreadable(), 2);
            return null;
        }
        Events events = new Events();
        host.system().actorOf(events.recorder(), "receiver");
        return events.inOrder(2);
    }

    @Allows(value = {"a b", "b a"}, nodes = 2)
    static Object twoReceiversAcrossNodes(Host host) throws Exception {
        if (host.number() == 1) {
            ActorRef first = host.find(2, "first");
            ActorRef second = host.find(2, "second");
            tell(first, "a");
            tell(second, "b");
            return null;
        }
        Events events = new Events();
        host.system().actorOf(events.recorder(), "first");
        host.system().actorOf(events.recorder(), "second");
        return events.inOrder(2);
    }
}
