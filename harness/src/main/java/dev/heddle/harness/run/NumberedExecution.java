package dev.heddle.harness.run;

import dev.heddle.harness.random.NodeRandom;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.strategy.InSimulatedTime;
import dev.heddle.harness.strategy.Limits;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.strategy.WarmUp;
import dev.heddle.harness.strategy.WithEnd;
import dev.heddle.harness.strategy.Workload;

/**
 * An execution identified by a campaign's seed and its number. It is reproducible everywhere.
 *
 * @param number the number, from 0
 */
public record NumberedExecution(long seed, long number) {
    /** Returns the generator for all choices of the strategy. */
    public Rng rng() {
        return Rng.ofExecution(seed, number);
    }

    /** Wraps a strategy to add a warm-up, an end and, in simulated time, a time to each choice. */
    public Strategy complete(Strategy strategy, Coordinator coordinator, Limits limits) {
        Target target = coordinator.target();
        Preferences preferences = target.preferences();
        Rng phases = Rng.ofExecution(~seed, number);
        WithEnd ending = WithEnd.of(strategy, phases, limits, target.settleMillis(), preferences.settleShare());
        if (!coordinator.world().simulated()) {
            return new WarmUp(ending, phases, 0);
        }
        Strategy timed =
                new InSimulatedTime(ending, Rng.ofExecution(Long.reverse(seed), number), preferences.reaction());
        return new WarmUp(timed, phases, limits.timed() && target.workload() != Workload.NONE ? ending.nanos() : 0);
    }

    /** Runs the execution. */
    public Outcome run(Coordinator coordinator, Strategy strategy, StepListener listener) {
        Strategy complete = complete(strategy, coordinator, coordinator.options().limits());
        return coordinator.run(NodeRandom.seedOfExecution(seed, number), complete, listener);
    }
}
