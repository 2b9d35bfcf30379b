package dev.heddle.harness.schedule;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Escapes;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An event in a schedule. It contains names instead of references to live objects, so it can be written, read and
 * edited.
 *
 * <p>{@link Vocabulary} lists the kinds of event that can be read.
 */
public interface Event {
    /** The value of {@link #atNanos} for an event without a time. */
    long UNTIMED = -1;

    /** Returns the event's line in a schedule, without a line break. */
    String line();

    /** Returns the keyword that starts the event's line. */
    default String keyword() {
        return line().split(" ", 2)[0];
    }

    /**
     * Returns a readable sentence, without a full stop.
     *
     * @param shown shortens the text of a message, timer, task or command
     */
    String words(UnaryOperator<String> shown);

    /** Returns a sentence for this fault if it hits the described message, or empty if it hits more than that. */
    default Optional<String> wordsAbout(String message) {
        return Optional.empty();
    }

    /** Returns the names of all nodes that the event needs. */
    List<String> nodes();

    /**
     * Returns the time of the event since the beginning of the execution, in nanoseconds, or {@link #UNTIMED}. In
     * simulated time, every event in a schedule has a timestamp.
     */
    default long atNanos() {
        return UNTIMED;
    }

    /**
     * Returns true if a schedule can end with this event. It can be followed only by an event that {@link #ends} it.
     */
    default boolean last() {
        return false;
    }

    /** Returns true if this event is not a fault, or if its fault is recorded only when it happens. */
    default boolean faultFree() {
        return false;
    }

    /** Returns the delivery that this event performs, disrupts or prevents, or null if there is none. */
    default @Nullable Delivery delivery() {
        return null;
    }

    /** Returns the same event for another message, or null if this event does not concern a message. */
    default @Nullable Event withMessage(Envelope other) {
        return null;
    }

    /** Returns true if this event runs on a node, names it, or concerns a message that the node sent. */
    default boolean concerns(String node) {
        return nodes().contains(node);
    }

    /** Returns this event with the node removed, or null if the event requires the node. */
    default @Nullable Event withoutNode(String node) {
        return concerns(node) ? null : this;
    }

    /** Returns true if this event restarts a node or reconnects a link. */
    default boolean isRepair() {
        return false;
    }

    /** Returns true if this event ends the fault that an earlier event started. */
    default boolean ends(Event earlier) {
        return false;
    }

    /** Returns less severe events that may have the same effect, mildest last. */
    default List<Event> milderForms() {
        return List.of();
    }

    /**
     * Returns variants of this event that may hit the same packet when scheduled earlier. Empty unless this is a fault
     * that waits for a packet.
     */
    default List<Event> earlierForms() {
        return List.of();
    }

    /** An event from outside the system: a boot, a command or a fault. */
    interface External extends Event {}

    /** A delivery of a message, timer or task to an actor, or a boot. */
    interface Delivery extends Event {}

    /**
     * The identity of a message between two actors.
     *
     * @param text the text of the message's contents
     * @param occurrence the 1-based position of the message among those with the same sender, receiver and text
     */
    record Envelope(String from, String to, String text, int occurrence) {
        public Envelope {
            text = Secrets.mask(text);
        }

        /** Returns the envelope as part of an event's line. */
        public String line() {
            return from + " -> " + to + " " + Escapes.escape(text) + " #" + occurrence;
        }

        /** Returns a readable description. */
        public String words(UnaryOperator<String> shown) {
            return shown.apply(text) + " from " + from + " to " + to;
        }

        /** Returns the name of the receiver's node. */
        public String receivingNode() {
            return nodeOf(to);
        }

        /** Returns true if the sender or the receiver lives on the node. */
        public boolean concerns(String node) {
            return nodeOf(from).equals(node) || nodeOf(to).equals(node);
        }
    }

    /** Returns the name of an actor's node. */
    static String nodeOf(String actor) {
        int slash = actor.indexOf('/');
        return slash < 0 ? actor : actor.substring(0, slash);
    }
}
