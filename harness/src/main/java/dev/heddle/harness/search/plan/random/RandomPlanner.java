package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.Optional;
import java.util.function.Supplier;

/** The planner of the numbered random executions. */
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
        PlannedExecution planned = FailureAvoidance.plan(new NumberedExecution(seed, number), settings,
                history.map(Supplier::get).orElse(FailureHistory.EMPTY));
        return Optional.of(Batch.of(SearchPhase.EXPLORING, planned, this::run));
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

    private Attempt<PlannedExecution> run(TrialContext context, PlannedExecution planned) {
        FuzzSettings ofWorker = planned.settings().withWorkload(context.settings().workload());
        Optional<FailureKind> failure = context.reporter().runRandom(() -> {
            Outcome outcome = planned.execution().run(context.coordinator(), ofWorker, StepListener.NONE);
            if (!planned.settings().faults().equals(settings.faults())) {
                context.world().port().remark(new Remark(Remark.Topic.STEERED, ""));
            }
            return outcome;
        }, planned.purpose());
        if (history.isPresent()) {
            context.reporter().record(FailureAvoidance.historyOf(planned.execution(), failure));
        }
        return Attempt.of(planned, TrialStatus.PASSED);
    }
}
