package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.Reporter;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The planner of the numbered random executions. One that ends at a known defect is discarded and replaced. */
public final class RandomPlanner implements Planner {
    private final FuzzSettings settings;
    private final long seed;
    private final Optional<Supplier<FailureHistory>> history;

    /** @param history returns the failures so far; empty if an execution must depend only on its number */
    public RandomPlanner(FuzzSettings settings, long seed, Optional<Supplier<FailureHistory>> history) {
        this.settings = settings;
        this.seed = seed;
        this.history = history;
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        List<PlannedExecution> candidates = FailureAvoidance.plan(new NumberedExecution(seed, number), settings,
                history.map(Supplier::get).orElse(FailureHistory.EMPTY));
        return Optional.of(
                Batch.of(SearchPhase.EXPLORING, candidates.get(0), (context, one) -> run(context, one, candidates)));
    }

    @Override
    public Optional<Prerequisite> prerequisite(long number) {
        long bound = history.isPresent() ? FailureAvoidance.periodOf(number) : 0;
        return bound > 0 ? Optional.of(new Prerequisite.OwnBatchesBelow(bound)) : Optional.empty();
    }

    @Override
    public Priority priority(long number) {
        return Priority.RANDOM_EXECUTION;
    }

    private Attempt<PlannedExecution> run(
            TrialContext context, PlannedExecution planned, List<PlannedExecution> candidates) {
        FuzzSettings ofWorker = planned.settings().withWorkload(context.settings().workload());
        Reporter.RandomResult result = context.reporter().runRandom(() -> {
            Outcome outcome = planned.execution().run(context.coordinator(), ofWorker, StepListener.NONE);
            remarkOn(planned).ifPresent(context.world().port()::remark);
            return outcome;
        }, planned.purpose());
        if (result.defect().isEmpty()) {
            learn(context, FailureAvoidance.counted(planned.execution(), result.failure()));
            return Attempt.of(planned, TrialStatus.PASSED);
        }
        learn(context, FailureAvoidance.discarded(planned.execution(), Faults.actedIn(context.world())));
        List<PlannedExecution> replacement =
                candidates.stream().skip(candidates.indexOf(planned) + 1L).limit(1).toList();
        return Attempt.of(planned, TrialStatus.UNDECIDED).followedBy(replacement);
    }

    private Optional<Remark> remarkOn(PlannedExecution planned) {
        if (planned.execution().cautious()) {
            return Optional.of(new Remark(Remark.Topic.CAUTIOUS, ""));
        }
        boolean isSteered = !planned.settings().faults().equals(settings.faults());
        return isSteered ? Optional.of(new Remark(Remark.Topic.STEERED, "")) : Optional.empty();
    }

    private void learn(TrialContext context, FailureHistory lesson) {
        if (history.isPresent()) {
            context.reporter().record(lesson);
        }
    }
}
