package dev.heddle.harness.run;

import dev.heddle.harness.random.NodeRandom;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.strategy.InSimulatedTime;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.strategy.WithFairEnd;
import dev.heddle.harness.strategy.WithPreemptions;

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

    /** Wraps a strategy to add a fair end to some executions and, in simulated time, a time to each choice. */
    public Strategy complete(Strategy strategy, Coordinator coordinator, long maxDeliveries) {
        Target target = coordinator.target();
        Strategy preempting = new WithPreemptions(strategy, Rng.ofExecution(Long.reverseBytes(~seed), number));
        Strategy settling = WithFairEnd.sometimes(preempting, Rng.ofExecution(~seed, number), maxDeliveries,
                target.settleMillis(), target.preferences().settleShare());
        return coordinator.world().simulated()
                ? new InSimulatedTime(
                        settling, Rng.ofExecution(Long.reverse(seed), number), target.preferences().reaction())
                : settling;
    }

    /** Runs the execution. */
    public Outcome run(Coordinator coordinator, Strategy strategy, StepListener listener) {
        Strategy complete = complete(strategy, coordinator, coordinator.options().maxDeliveries());
        return coordinator.run(NodeRandom.seedOfExecution(seed, number), complete, listener);
    }
}
