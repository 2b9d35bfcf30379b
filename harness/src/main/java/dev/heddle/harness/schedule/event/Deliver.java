package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;

/** Delivery of a message to its receiver. */
public record Deliver(Envelope message) implements Handover {
    public static final Verb VERB =
            new Verb("deliver n1 -> n2 MESSAGE #1", (form, rest) -> new Deliver(form.envelope(rest)));

    @Override
    public String line() {
        return "deliver " + message.line();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return message.to() + " gets " + shown.apply(message.text()) + " from " + message.from();
    }

    @Override
    public List<String> nodes() {
        return List.of(message.receivingNode());
    }

    @Override
    public int occurrence() {
        return message.occurrence();
    }

    @Override
    public boolean concerns(String node) {
        return message.concerns(node);
    }

    @Override
    public Event withMessage(Envelope other) {
        return new Deliver(other);
    }

    @Override
    public String owner() {
        return message.to();
    }
}
