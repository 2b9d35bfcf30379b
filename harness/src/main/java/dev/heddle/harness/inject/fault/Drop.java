package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.UnaryOperator;

/** Loss of a message in the network. */
public record Drop(Envelope message) implements MessageFault {
    public static final FaultKind KIND = new FaultKind(
            "drop",
            new Verb("drop n1 -> n2 MESSAGE #1", (form, rest) -> new Drop(form.envelope(rest))),
            new AnyMessage("drop", 0.005, 0.5, (message, rng) -> drop(message)))
            .on(NetworkKind.UDP);

    @Override
    public String line() {
        return "drop " + message.line();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return message.words(shown) + " is dropped";
    }

    @Override
    public Drop withMessage(Envelope other) {
        return new Drop(other);
    }

    @Override
    public Action to(Message found) {
        return drop(found);
    }

    static Action drop(Message message) {
        return new OnMessage(message, world -> {
            world.port().marks().lose(message);
            world.network().remove(message);
        }, Drop::new);
    }
}
