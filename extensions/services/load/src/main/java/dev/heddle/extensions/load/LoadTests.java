package dev.heddle.extensions.load;

import dev.heddle.extensions.load.plan.LoadExecution;
import dev.heddle.extensions.load.verdict.LoadJudge;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.plan.PlanOptions;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narration;
import dev.heddle.report.explanation.Narrator;
import dev.heddle.runner.RunExtension;
import java.util.List;
import java.util.Optional;

/** The extension that tries lasting faults under a scenario's load, and checks that the system recovers. */
public final class LoadTests implements RunExtension {
    @Override
    public List<Planner> planners(Target target, PlanOptions options) {
        if (!options.settings().hasLoad()) {
            return List.of();
        }
        return List.of(new SurveyedPlanner(LoadExecution::survey, Priority.REQUIRED));
    }

    @Override
    public Optional<Judge> newJudge(Coordinator coordinator) {
        return Optional.of(new LoadJudge(coordinator));
    }

    @Override
    public Optional<Explanation> explain(Narration narration) {
        if (Load.in(narration.schedule().events()).isEmpty()) {
            return Optional.empty();
        }
        Violation violation = narration.violation();
        return Optional.of(Narrator.guarded(violation,
                () -> new LoadNarrator(narration.replays(), narration.schedule(), narration.requester())
                        .explanation(violation, narration.passed())));
    }
}
