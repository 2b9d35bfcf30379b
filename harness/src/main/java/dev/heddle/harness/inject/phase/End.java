package dev.heddle.harness.inject.phase;

import dev.heddle.harness.inject.LastEvent;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.function.UnaryOperator;

/** The end of an execution in simulated time. It is needed because timers could otherwise fire forever. */
public record End() implements LastEvent {
    public static final Verb VERB = new Verb("end", (form, rest) -> {
        if (!rest.isEmpty()) {
            throw form.mismatch();
        }
        return new End();
    });

    @Override
    public String line() {
        return "end";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the execution ends";
    }

    /**
     * Returns true if the earlier event begins a recovery phase, because an execution can end between the final checks
     * of a round and the next round.
     */
    @Override
    public boolean ends(Event earlier) {
        return earlier instanceof BeginRecovery;
    }

    @Override
    public boolean possible(World world) {
        return true;
    }

    @Override
    public void applyTo(World world) {}
}
