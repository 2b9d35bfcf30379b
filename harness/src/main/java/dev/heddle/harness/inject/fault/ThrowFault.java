package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import org.jspecify.annotations.Nullable;

/**
 * A fault that throws an exception instead of running a handler. The delivery is lost, and supervision handles the
 * exception.
 */
public record ThrowFault(Handover during) implements HandoverFault {
    private static final String DURING = " during ";
    private static final Move MOVE = new Move("exception", 0.001, 0.1) {
        @Override
        public int count(World world) {
            return world.model().choices();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Pending pending = world.model().choice(i);
            return pending == null ? null : attempt(pending);
        }
    };
    static final FaultKind KIND = new FaultKind(
            "exception", new Verb("throw n1 during deliver n2 -> n1 MESSAGE #1", ThrowFault::read), MOVE).harsh()
            .actingOn(world -> world.port().hasEnteredHandler()).actingIf(world -> world.port().hasInjected());

    private static Event read(Form form, String rest) {
        int during = rest.indexOf(DURING);
        if (during < 0) {
            throw form.mismatch();
        }
        return new ThrowFault(
                FaultDuringDelivery.read(form, rest.substring(0, during), rest.substring(during + DURING.length())));
    }

    @Override
    public String line() {
        return "throw " + FaultDuringDelivery.nodeOf(during) + DURING + during.line();
    }

    @Override
    public String wordsDuring(String delivery) {
        return delivery + (during instanceof Run run && run.kind() == TaskKind.CALLBACK
                ? " (replaced by an injected exception)" : " (an exception is injected before the handler runs)");
    }

    @Override
    public ThrowFault during(Handover other) {
        return new ThrowFault(other);
    }

    @Override
    public @Nullable Action find(World world, Match match) {
        Pending pending = pending(world, match);
        return pending == null ? null : attempt(pending);
    }

    /** Returns the delivery with the fault, or null if the receiver is a server. */
    static @Nullable Action attempt(Pending pending) {
        if (pending.receiver().isOnServer()) {
            return null;
        }
        return new FaultDuringDelivery(pending, (world, happened) -> world.operator().throwInHandler(happened),
                ThrowFault::new);
    }
}
