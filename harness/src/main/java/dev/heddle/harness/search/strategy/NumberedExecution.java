package dev.heddle.harness.search.strategy;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.SearchPosition;
import java.time.Duration;

/**
 * An execution identified by the search seed and an execution number. It is reproducible everywhere.
 *
 * @param number the 0-based execution number
 */
public record NumberedExecution(long seed, long number) {
    /** The time between two rounds if the target specifies neither a recovery time nor a reaction time. */
    private static final int DEFAULT_RECOVERY_MILLIS = 10_000;

    /** Returns the generator for all of the strategy's choices. */
    public Rng rng() {
        return Rng.ofExecution(seed, number);
    }

    /** Returns the profile of the round with the given 0-based number. Later rounds are larger. */
    public Profile profile(int round) {
        return Profile.draw(number + round, Rng.ofExecution(Mix64.mix(seed, round), number));
    }

    /** Returns the execution's strategy. */
    public Strategy strategy(FuzzSettings settings, Coordinator coordinator, Limits limits) {
        Preferences preferences = coordinator.target().preferences();
        int recoveryMillis = coordinator.target().recoveryMillis();
        boolean simulated = coordinator.world().simulated();
        Duration reaction = simulated ? preferences.reaction() : Duration.ZERO;
        Rng rng = rng();
        if (limits.rounds() == 1 || !simulated) {
            return new Round(settings, new Round.Bounds(limits, reaction, recoveryMillis, preferences.recoveryShare()),
                    profile(0), rng);
        }
        int statedMillis = reaction.isZero() ? recoveryMillis : (int) reaction.toMillis();
        int quietMillis = statedMillis > 0 ? statedMillis : DEFAULT_RECOVERY_MILLIS;
        return new WithRounds(limits, Duration.ofMillis(quietMillis), settings, (round, ofRound) -> {
            int millis = recoveryMillis > 0 || round == limits.rounds() - 1 ? recoveryMillis : quietMillis;
            return new Round(ofRound, new Round.Bounds(limits, reaction, millis, 1), profile(round), rng.fork());
        });
    }

    /** Runs the execution. */
    public Outcome run(Coordinator coordinator, FuzzSettings settings, StepListener listener) {
        Strategy strategy = strategy(settings, coordinator, coordinator.options().limits());
        SearchPosition position = number == 0 ? SearchPosition.FIRST : SearchPosition.OTHER;
        return coordinator.run(NodeRandom.seedOfExecution(seed, number), strategy, listener, position);
    }
}
