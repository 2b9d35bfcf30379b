package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.List;
import java.util.Optional;

/** The planner of the numbered random executions. One that ends at a known defect is discarded and replaced. */
public final class RandomPlanner implements Planner {
    private final FuzzSettings settings;
    private final long seed;
    private final DefectAvoidance avoidance;

    /** @param learnsDefects false if an execution must depend only on its number */
    public RandomPlanner(FuzzSettings settings, long seed, boolean learnsDefects) {
        this.settings = settings;
        this.seed = seed;
        avoidance = new DefectAvoidance(learnsDefects);
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        List<PlannedExecution> candidates = avoidance.plan(seed, number, settings);
        return Optional.of(
                Batch.of(SearchPhase.EXPLORING, candidates.get(0), (context, one) -> run(context, one, candidates)));
    }

    @Override
    public Optional<Prerequisite> prerequisite(long number) {
        long bound = avoidance.dependsOnAllBelow(number);
        return bound > 0 ? Optional.of(new Prerequisite.OwnBatchesBelow(bound)) : Optional.empty();
    }

    @Override
    public Priority priority(long number) {
        return Priority.RANDOM_EXECUTION;
    }

    private Attempt<PlannedExecution> run(
            TrialContext context, PlannedExecution planned, List<PlannedExecution> candidates) {
        FuzzSettings ofWorker = planned.settings().withWorkload(context.settings().workload());
        Optional<KnownDefect> defect = context.reporter().runRandom(() -> {
            Outcome outcome = planned.execution().run(context.coordinator(), ofWorker, StepListener.NONE);
            if (planned.execution().cautious()) {
                context.world().port().remark(new Remark(Remark.Topic.CAUTIOUS, ""));
            }
            return outcome;
        }, planned.purpose());
        if (defect.isEmpty()) {
            avoidance.counted(planned.execution());
            return Attempt.of(planned, TrialStatus.PASSED);
        }
        avoidance.discarded(planned.execution(), Faults.actedIn(context.world()));
        List<PlannedExecution> replacement =
                candidates.stream().skip(candidates.indexOf(planned) + 1L).limit(1).toList();
        return Attempt.of(planned, TrialStatus.UNDECIDED).followedBy(replacement);
    }
}
