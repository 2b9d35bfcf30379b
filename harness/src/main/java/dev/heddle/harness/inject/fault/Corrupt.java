package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.delivery.Message;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Corruption of a pending message, which is replaced by a variant. Variants are numbered from 1. */
record Corrupt(Envelope message, int variant) implements MessageFault {
    private static final String VARIANT = " variant ";
    private static final Move MOVE = new AnyMessage("corrupt", 0.001, 0.1, (message, rng) -> {
        int variants = message.corruptions().size();
        return variants == 0 ? null : corruption(message, 1 + rng.nextInt(variants));
    });
    /** The fault as listed in {@link Faults}. */
    static final FaultKind KIND = new FaultKind(
            "corrupt", new Verb("corrupt n1 -> n2 MESSAGE #1 variant 1", Corrupt::read), MOVE).byzantine();

    private static Event read(Form form, String rest) {
        int mark = rest.lastIndexOf(VARIANT);
        if (mark < 0) {
            throw form.mismatch();
        }
        return new Corrupt(
                form.envelope(rest.substring(0, mark)), form.number(rest.substring(mark + VARIANT.length())));
    }

    private static @Nullable Action corruption(Message message, int variant) {
        List<? extends Message> variants = message.corruptions();
        if (variant > variants.size()) {
            return null;
        }
        Message other = variants.get(variant - 1);
        return new OnMessage(message, world -> world.operator().corrupt(message, other),
                sent -> new Corrupt(sent, variant));
    }

    @Override
    public String line() {
        return "corrupt " + message.line() + VARIANT + variant;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return message.words(shown) + " is corrupted, variant " + variant;
    }

    @Override
    public Corrupt withMessage(Envelope other) {
        return new Corrupt(other, variant);
    }

    @Override
    public @Nullable Action to(Message found) {
        return corruption(found, variant);
    }
}
