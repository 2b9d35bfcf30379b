package dev.heddle.minimizer.engine;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import java.util.function.Function;

/**
 * The settings for random executions: those of the search that found the violation.
 *
 * @param settings returns the settings for a target
 * @param limits the length of an execution
 */
public record FreshExecutions(
        Function<Target, FuzzSettings> settings, Limits limits) {
    /** The default search settings. */
    public static final FreshExecutions BY_DEFAULT = new FreshExecutions(
            target -> new FuzzSettings(
                    target.workload(), target.clients(), target.preferences().commands(), target.faults(),
                    target.preferences().weights()),
            Limits.DEFAULT);

    /** Returns the settings of a search; each target has its own workload. */
    public static FreshExecutions of(FuzzSettings settings, Limits limits) {
        return new FreshExecutions(target -> settings.withWorkload(target.workload()), limits);
    }

    /**
     * Returns the strategy of one execution, with its limits and its recovery phase. It uses a single round to keep the
     * execution short.
     */
    Strategy strategy(Coordinator coordinator, NumberedExecution execution) {
        Strategy complete =
                execution.strategy(settings.apply(coordinator.target()), coordinator, limits.withRounds(1));
        return world -> limits.deliveriesUsedUp(world.phases()) && world.phases().isBeforeRecovery() ? null
                : complete.choose(world);
    }
}
