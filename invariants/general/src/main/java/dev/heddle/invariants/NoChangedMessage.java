package dev.heddle.invariants;

import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Excerpt;

/**
 * No changed message: a message and the objects in it do not change between sending and delivery.
 *
 * <p>A message that does change shares mutable state, such as a list that its sender continues to use. This is a data
 * race, and behaves differently once the actors run in separate processes.
 *
 * <p>There are no false alarms: messages that an actor sends to itself and messages that the network duplicated are
 * not judged. Values computed on first use, such as a hash, do not count as changes. Neither do changes within
 * thread-safe objects, such as an {@code AtomicLong}, if sender and receiver are on the same node.
 */
final class NoChangedMessage implements Invariant {
    static final String ID = "no-changed-message";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> {
            ChangedMessage message = cluster.changedMessage();
            return message == null ? null : violation(message);
        };
    }

    private static Violation violation(ChangedMessage message) {
        return new Violation(ID, message.nodes(), message.kind(),
                message.from() + " sent " + Excerpt.contrasted(message.sent(), message.received()) + " to "
                        + message.to() + ", which received " + Excerpt.contrasted(message.received(), message.sent())
                        + ": the message changed on its way because it shares mutable state")
                .showing(message.sent(), message.received());
    }
}
