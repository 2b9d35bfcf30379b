package dev.heddle.harness.inject.phase;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.function.UnaryOperator;

/** The beginning of another round of commands and faults, after a recovery phase in simulated time. */
public record NextRound() implements ExternalAction {
    public static final Verb VERB = new Verb("next round", (form, rest) -> {
        if (!rest.equals("round")) {
            throw form.mismatch();
        }
        return new NextRound();
    });

    @Override
    public String line() {
        return "next round";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the next round of commands and faults begins";
    }

    @Override
    public List<String> nodes() {
        return List.of();
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public boolean ends(Event earlier) {
        return earlier instanceof BeginRecovery;
    }

    @Override
    public boolean possible(World world) {
        return world.phases().isBetweenRounds();
    }

    @Override
    public String blockedReason(World world) {
        return "'next round' requires simulated time and a preceding 'recovery-phase' event";
    }

    @Override
    public void applyTo(World world) {
        world.operator().beginNextRound();
    }
}
