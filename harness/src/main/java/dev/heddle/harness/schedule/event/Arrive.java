package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Arrival of a message, or of an expired timer's message, in a mailbox. The actor handles it in a later step,
 * which is a {@link Deliver} or {@link Fire} of the same message or timer. Without an {@code Arrive} event, the message
 * arrives and is handled in one step.
 */
public record Arrive(Handover handover) implements Event {
    public static final Verb OF_MESSAGE =
            new Verb("arrive n1 -> n2 MESSAGE #1", (form, rest) -> new Arrive(new Deliver(form.envelope(rest))));
    public static final Verb OF_TIMER =
            new Verb("expire n1 TIMER #1", (form, rest) -> new Arrive(Fire.read(form, rest)));

    @Override
    public String line() {
        String line = handover.line();
        return (handover instanceof Fire ? "expire" : "arrive") + line.substring(line.indexOf(' '));
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        if (handover instanceof Fire fire) {
            return "the timer " + shown.apply(fire.timer()) + " of " + fire.owner()
                    + " expires, and its message is queued in the mailbox";
        }
        return ((Deliver) handover).message().words(shown) + " arrives and is queued in the mailbox";
    }

    @Override
    public List<String> nodes() {
        return handover.nodes();
    }

    @Override
    public boolean concerns(String node) {
        return handover.concerns(node);
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public Event.Delivery delivery() {
        return handover;
    }

    @Override
    public @Nullable Event withMessage(Envelope other) {
        return handover instanceof Deliver ? new Arrive(new Deliver(other)) : null;
    }

    /** Returns the plain delivery, in which the actor handles the message immediately. */
    @Override
    public List<Event> milderForms() {
        return List.of(handover);
    }
}
