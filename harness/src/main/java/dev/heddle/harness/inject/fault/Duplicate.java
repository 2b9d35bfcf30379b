package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.UnaryOperator;

/** Duplication of a message by the network. */
public record Duplicate(Envelope message) implements MessageFault {
    public static final FaultKind KIND = new FaultKind(
            "duplicate",
            new Verb("duplicate n1 -> n2 MESSAGE #1", (form, rest) -> new Duplicate(form.envelope(rest))),
            new AnyMessage("duplicate", 0.005, 0.5, (message, rng) -> duplicate(message)))
            .on(NetworkKind.UDP);

    @Override
    public String line() {
        return "duplicate " + message.line();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return message.words(shown) + " is duplicated";
    }

    @Override
    public Duplicate withMessage(Envelope other) {
        return new Duplicate(other);
    }

    @Override
    public Action to(Message found) {
        return duplicate(found);
    }

    private static Action duplicate(Message message) {
        return new OnMessage(message, world -> world.operator().duplicate(message), Duplicate::new);
    }
}
