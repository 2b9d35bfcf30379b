package dev.heddle.harness.search.plan;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.trial.Planner;
import java.util.List;
import java.util.Optional;

/** A feature outside the engine that adds trials to a search, and judges them. All workers share it. */
public interface SearchExtension {
    /** Returns the planners of one search. */
    default List<Planner> planners(Target target, PlanOptions options) {
        return List.of();
    }

    /** Returns the judge for one coordinator's executions. */
    default Optional<Judge> newJudge(Coordinator coordinator) {
        return Optional.empty();
    }

    /** Returns the candidates for the minimizer that lack one part of a {@linkplain Schedule#isScript script}. */
    default List<Schedule> smaller(Schedule script) {
        return List.of();
    }
}
