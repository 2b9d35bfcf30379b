package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.props;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.semantics.Races.compute;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.DeadLetter;
import akka.actor.Identify;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.ControlMessage;
import akka.dispatch.UnboundedStablePriorityMailbox;
import com.typesafe.config.Config;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.Comparator;
import java.util.List;

/** The mailbox types. Each program configures its type as the mailbox {@code own}. */
final class Mailboxes {
    private static final String CONTROL_AWARE = "own.mailbox-type = akka.dispatch.UnboundedControlAwareMailbox";
    private static final String BY_LENGTH =
            "own.mailbox-type = \"dev.heddle.conformance.akka.semantics.Mailboxes$ShortestFirst\"";
    private static final String DROPPING =
            "own { mailbox-type = akka.dispatch.NonBlockingBoundedMailbox, mailbox-capacity = 2 }";
    private static final String BLOCKING = """
            own { mailbox-type = akka.dispatch.BoundedMailbox, mailbox-capacity = 1 }
            own.mailbox-push-timeout-time =\s""";

    private enum Urgent implements ControlMessage {
        URGENT
    }

    /** A priority mailbox that delivers shorter messages first. */
    public static final class ShortestFirst extends UnboundedStablePriorityMailbox {
        public ShortestFirst(ActorSystem.Settings settings, Config config) {
            super(Comparator.comparingInt(envelope -> envelope.message().toString().length()));
        }
    }

    private Mailboxes() {}

    /** Starts an actor as a child, because a new top-level actor starts with a temporary mailbox. */
    private static void startAsChild(Host host, Props props) {
        tell(host.actor((context, message) -> context.actorOf(props)), "start");
    }

    /** Starts a recorder that sends these messages to itself, so that they are all in its mailbox at the same time. */
    private static Events sendToSelf(Host host, Object... messages) {
        Events events = new Events();
        startAsChild(host, setup(context -> {
            tell(context.getSelf(), messages);
            return (own, message) -> events.add(message);
        }).withMailbox("own"));
        return events;
    }

    /** Returns an actor that is running, so that messages go straight into its mailbox. */
    private static ActorRef running(Host host, Props props) throws Exception {
        ActorRef actor = host.actor(props.withMailbox("own"));
        answer(actor, new Identify(1));
        return actor;
    }

    /** Adds an event such as "lost-3" for each dead letter. */
    private static void recordLosses(Host host, Events events) {
        ActorRef listener = host.actor((context, letter) -> events.add("lost-" + ((DeadLetter) letter).message()));
        host.system().getEventStream().subscribe(listener, DeadLetter.class);
    }

    @Allows(value = "URGENT 1 2", config = CONTROL_AWARE)
    static Object controlAware(Host host) throws Exception {
        return sendToSelf(host, 1, 2, Urgent.URGENT).inOrder(3);
    }

    /** A control message overtakes only the messages that are still in the mailbox. */
    @Allows(value = {"1 2 URGENT", "1 URGENT 2", "URGENT 1 2"}, config = CONTROL_AWARE)
    static Object controlAwareFromOutside(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = running(host, props((context, message) -> {
            events.add(message);
            compute();
        }));
        tell(receiver, 1, 2);
        compute();
        tell(receiver, Urgent.URGENT);
        return events.inOrder(3);
    }

    @Allows(value = "b a dd ccc", config = BY_LENGTH)
    static Object stablePriority(Host host) throws Exception {
        return sendToSelf(host, "ccc", "b", "dd", "a").inOrder(4);
    }

    @Allows(value = {"long s", "s long"}, config = BY_LENGTH)
    static Object priorityFromOutside(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = running(host, events.recorder());
        tell(receiver, "long");
        compute();
        tell(receiver, "s");
        return events.inOrder(2);
    }

    @Allows(value = "1 2, lost-3 lost-4", config = DROPPING)
    static Object boundedDrops(Host host) throws Exception {
        Events losses = new Events();
        recordLosses(host, losses);
        return sendToSelf(host, 1, 2, 3, 4).inOrder(2) + ", " + losses.inOrder(2);
    }

    @Allows(value = {"1 2 3", "1 2 lost-3"}, config = DROPPING)
    static Object boundedFromOutside(Host host) throws Exception {
        Events events = new Events();
        recordLosses(host, events);
        ActorRef receiver = running(host, events.recorder());
        tell(receiver, 1, 2);
        compute();
        tell(receiver, 3);
        return events.sorted(3);
    }

    @Allows("1 2 lost-3")
    static Object typedBounded(Host host) throws Exception {
        Events events = new Events();
        recordLosses(host, events);
        Behavior<Integer> sender = Behaviors.setup(context -> {
            List.of(1, 2, 3).forEach(context.getSelf()::tell);
            return events.typedRecorder();
        });
        MailboxSelector bounded = MailboxSelector.bounded(2);
        tell(host.actor((context, message) -> Adapter.spawnAnonymous(context, sender, bounded)), "start");
        return events.sorted(3);
    }

    /** The third message fits only when the receiver has finished the first one and taken the second. */
    @Allows(value = "handled sent", config = BLOCKING + "20s")
    static Object boundedBlocksSender(Host host) throws Exception {
        Events events = new Events();
        tell(running(host, props((context, message) -> {
            if (message.equals(1)) {
                Thread.sleep(20);
                events.add("handled");
            }
        })), 1, 2, 3);
        events.add("sent");
        return events.inOrder(2);
    }

    @Allows(value = "1, lost-2", config = BLOCKING + "20ms")
    static Object boundedPushTimeout(Host host) throws Exception {
        Events losses = new Events();
        recordLosses(host, losses);
        return sendToSelf(host, 1, 2).next() + ", " + losses.next();
    }

    @Allows("lost-1 lost-2")
    static Object stopEmptiesMailbox(Host host) throws Exception {
        Events events = new Events();
        recordLosses(host, events);
        startAsChild(host, setup(context -> {
            tell(context.getSelf(), PoisonPill.getInstance(), 1, 2);
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(2);
    }
}
