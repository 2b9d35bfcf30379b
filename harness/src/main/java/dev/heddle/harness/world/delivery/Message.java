package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message from one endpoint to another. The adapter's subclasses hold the contents. */
public abstract non-sealed class Message extends Pending {
    private final Endpoint from;
    @Nullable
    Channel channel;
    int operation = Response.NO_OPERATION;

    protected Message(Endpoint from, Endpoint to) {
        super(to);
        this.from = from;
    }

    /** Returns the actor or client that sent the message. */
    public final Endpoint from() {
        return from;
    }

    /** Returns the receiving actor. */
    public final Endpoint to() {
        return receiver();
    }

    /** Returns the channel on which the message is pending, or null if the message is not in the network. */
    public final @Nullable Channel channel() {
        return channel;
    }

    /** Returns the number of the client's operation, or {@link Response#NO_OPERATION}. */
    public final int operation() {
        return operation;
    }

    /** Marks the message as a client's command, or as part of processing a command. */
    public final void setOperation(int operation) {
        this.operation = operation;
    }

    /** Returns a copy that belongs to the same operation. */
    public final Message duplicate() {
        Message copy = copy();
        copy.operation = operation;
        return copy;
    }

    /** Returns true if the message is actually sent, and false if the sender's node is down. */
    public final boolean isSent() {
        Node sender = from().node();
        // A client has no node, and is never down.
        return sender == null || sender.up() || lossless();
    }

    /** Returns a duplicate with the same contents. */
    protected abstract Message copy();

    /** Returns the message's current text if its contents have changed since it was sent, or null. */
    protected @Nullable String changedText() {
        return null;
    }

    /** Returns the possible corrupted variants of the message, in the same order in every run. */
    protected List<? extends Message> variants() {
        return List.of();
    }

    /**
     * Returns true if the network never loses the message, such as the notification that a watched actor has stopped.
     */
    protected boolean lossless() {
        return false;
    }

    /** Returns true if the message is retransmitted until it arrives, as in TCP. A short partition only delays it. */
    protected boolean isRetransmitted() {
        return false;
    }

    /** Called after a fault drops the message. */
    protected void lost() {}

    /** Returns the variants that are possible now; empty if the message cannot be corrupted. */
    public final List<? extends Message> corruptions() {
        return canBeDropped() ? variants() : List.of();
    }

    /**
     * Returns true if the network can drop or duplicate the message: it is pending between two nodes and not {@link
     * #lossless}.
     */
    public final boolean canBeDropped() {
        return channel != null && channel.crossing() && !lossless();
    }

    @Override
    public final Event toEvent() {
        return new Deliver(envelope());
    }

    /** Returns the message's identity in schedules. */
    public final Event.Envelope envelope() {
        return new Event.Envelope(from.name(), to().name(), text(), occurrence());
    }

    @Override
    public final String toString() {
        return from.name() + " -> " + to().name() + " " + text();
    }

    /** Returns true if this message takes data from one node to another, unlike a bare acknowledgement of TCP. */
    public final boolean isBetweenNodes() {
        boolean hasData = !(this instanceof Packet packet) || packet.length() > 0;
        return hasData && from().node() != null && to().node() != null && from().node() != to().node();
    }
}
