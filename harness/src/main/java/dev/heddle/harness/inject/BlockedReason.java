package dev.heddle.harness.inject;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An explanation of why an event is not possible, for error messages. */
public final class BlockedReason {
    private BlockedReason() {}

    /** Returns the reason why an event is not possible now, or null if it is unknown. */
    public static @Nullable String of(Event event, World world) {
        if (event instanceof ReplayableEvent own) {
            return own.blockedReason(world);
        }
        if (event instanceof At at) {
            return of(at.event(), world);
        }
        if (event instanceof Arrive arrive) {
            return of(arrive.handover(), world);
        }
        if (event instanceof Deliver deliver) {
            return ofMessage(deliver.message(), world);
        }
        Node node = world.node(event.nodes().get(0));
        boolean isUp = node != null && node.up();
        if (isUp && event instanceof Fire fire) {
            return fire.owner() + " has no such timer pending";
        }
        if (isUp && event instanceof Run run) {
            return run.owner() + " has no such task pending";
        }
        return ofNodes(event.nodes(), world);
    }

    /** Describes the first of these nodes that is not up, or the first node if all are up. */
    static @Nullable String ofNodes(List<String> nodes, World world) {
        for (String name : nodes) {
            Node node = world.node(name);
            if (node == null || !node.up()) {
                return state(name, node);
            }
        }
        if (nodes.isEmpty()) {
            return null;
        }
        String first = nodes.get(0);
        return state(first, world.node(first));
    }

    private static String state(String name, @Nullable Node node) {
        if (node == null) {
            return "unknown node " + name;
        } else if (node.up()) {
            return name + " is up";
        } else if (node.reserved()) {
            return name + " is reserved; start it with 'add " + name + "'";
        }
        return node.incarnation() == 0 ? name + " was never booted" : name + " is down";
    }

    /** Returns the reason why a message cannot be delivered, dropped or duplicated. */
    public static String ofMessage(Envelope envelope, World world) {
        String receiver = envelope.receivingNode();
        Node node = world.node(receiver);
        if (node == null || !node.up()) {
            return state(receiver, node);
        }
        Channel channel = world.channel(envelope.from(), envelope.to());
        if (channel == null) {
            return envelope.from() + " has sent nothing to " + envelope.to() + " so far";
        }
        Message waiting = waiting(channel, envelope);
        if (waiting == null) {
            return isInMailbox(envelope, world.history())
                    ? "it is not next in the mailbox of " + envelope.to()
                    : gone(channel, envelope);
        } else if (!channel.deliverable()) {
            return "the link from " + envelope.from() + " to " + envelope.to() + " is cut";
        } else if (Match.EXACT.message(envelope, world) == null) {
            return "it is queued behind: " + channel.get(0).toEvent().line();
        }
        return "it does not cross the network";
    }

    private static boolean isInMailbox(Envelope envelope, History history) {
        return history.created().stream().anyMatch(pending -> pending instanceof Message message
                && message.isQueued() && message.envelope().equals(envelope));
    }

    private static @Nullable Message waiting(Channel channel, Envelope envelope) {
        for (int i = 0; i < channel.size(); i++) {
            Message message = channel.get(i);
            if (message.hasText(envelope.text()) && message.occurrence() == envelope.occurrence()) {
                return message;
            }
        }
        return null;
    }

    private static String gone(Channel channel, Envelope envelope) {
        int sent = channel.sent(envelope.text());
        if (sent >= envelope.occurrence()) {
            return "it was already delivered or lost";
        }
        return envelope.from() + " has sent " + (sent == 0 ? "no such message" : "only " + sent + " of these") + " to "
                + envelope.to() + " so far";
    }
}
