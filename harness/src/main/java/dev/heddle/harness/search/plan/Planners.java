package dev.heddle.harness.search.plan;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.plan.random.GapPlanner;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.plan.random.RandomPlanner;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The order of all planners. To add a kind of trial, return a {@link Planner} from a {@link SearchExtension}. */
public final class Planners {
    private Planners() {}

    /**
     * Returns true if the planned trials must leave half of the steps to the random executions. The bugs of a
     * replicated system need several faults, and its trials are slow. A list or a load is tested only by trials.
     */
    public static boolean favorRandomExecutions(Target target, FuzzSettings settings) {
        return target.replicas().size() > 1 && !settings.hasList() && !settings.hasLoad();
    }

    /**
     * Returns the planners of a search, in the order in which their batches with equal numbers run.
     *
     * @param missing returns the evidence that a pass needs beyond that of the batches with the number 0
     * @param history returns the failures so far
     */
    public static List<Planner> of(
            Target target, PlanOptions options, Supplier<MissingEvidence> missing, Supplier<FailureHistory> history) {
        FuzzSettings settings = options.settings();
        RunOptions run = options.run();
        List<Planner> added = options.extensions().stream()
                .flatMap(extension -> extension.planners(target, options).stream()).toList();
        List<SurveyedPlanner> surveyed =
                added.stream().filter(SurveyedPlanner.class::isInstance).map(SurveyedPlanner.class::cast).toList();
        // Executions without a time limit are too short to wait for, and a joined search does not know them all.
        boolean canLearn = run.limits().timed() && options.conditions().hasFixedShard();
        boolean learns = canLearn && options.conditions().keepsGoing();

        List<Planner> all = new ArrayList<>(surveyed.stream().map(SurveyedPlanner::survey).toList());
        added.stream().filter(planner -> !surveyed.contains(planner)).forEach(all::add);
        all.addAll(surveyed);
        all.add(new RandomPlanner(settings, options.seed(), learns ? Optional.of(history) : Optional.empty()));
        all.add(new GapPlanner(options.seed(), missing));
        return List.copyOf(all);
    }
}
