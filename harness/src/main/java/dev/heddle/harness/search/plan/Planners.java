package dev.heddle.harness.search.plan;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.plan.load.LoadExecution;
import dev.heddle.harness.search.plan.random.GapPlanner;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.plan.random.RandomPlanner;
import dev.heddle.harness.search.plan.serial.ListSurveyor;
import dev.heddle.harness.search.plan.sweep.BurstPlanner;
import dev.heddle.harness.search.plan.sweep.CallSurvey;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The list of all planners. To add a kind of trial, write a {@link Planner}, and add a line here. */
public final class Planners {
    private Planners() {}

    /**
     * Returns true if the planned trials must leave half of the steps to the random executions. The bugs of a
     * replicated system need several faults, and its trials are slow. A list or a load is tested only by trials.
     */
    public static boolean favorRandomExecutions(Target target, FuzzSettings settings) {
        return target.replicas().size() > 1 && !ListSurveyor.appliesTo(settings) && !LoadExecution.appliesTo(settings);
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
        // The comparisons of listed requests find the most, so nothing else that is long runs before them.
        Priority sweepPriority = ListSurveyor.appliesTo(settings) ? Priority.OPTIONAL : Priority.REQUIRED;
        List<SurveyedPlanner> surveyed = new ArrayList<>();
        if (ListSurveyor.appliesTo(settings)) {
            boolean sharesFindings = options.conditions().dependsOnTime();
            surveyed.add(new SurveyedPlanner(context -> ListSurveyor.run(context, sharesFindings), Priority.REQUIRED));
        }
        if (CallSurvey.appliesTo(target, settings, run)) {
            surveyed.add(new SurveyedPlanner(CallSurvey::run, sweepPriority));
        }
        if (LoadExecution.appliesTo(settings)) {
            surveyed.add(new SurveyedPlanner(LoadExecution::survey, Priority.REQUIRED));
        }
        // Executions without a time limit are too short to wait for, and a joined search does not know them all.
        boolean canLearn = run.limits().timed() && options.conditions().hasFixedShard();
        boolean learns = canLearn && options.conditions().keepsGoing();

        List<Planner> all = new ArrayList<>(surveyed.stream().map(SurveyedPlanner::survey).toList());
        all.add(BurstPlanner.of(target, settings, run, sweepPriority));
        all.addAll(surveyed);
        all.add(new RandomPlanner(settings, options.seed(), learns ? Optional.of(history) : Optional.empty()));
        all.add(new GapPlanner(options.seed(), missing));
        return List.copyOf(all);
    }
}
