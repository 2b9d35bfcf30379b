package dev.heddle.harness.search.trial;

import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A planner whose trials follow from a survey: some executions without faults. Each process runs the survey once, as
 * the only batch of a {@linkplain #survey planner of its own}.
 */
public final class SurveyedPlanner implements Planner {
    private final Planner survey;
    private final AtomicReference<@Nullable Planner> planned = new AtomicReference<>();

    /** The executions of a survey. */
    public interface SurveyRun {
        /** Returns the planner of the trials, or empty if the search has ended first. Records the planned trials. */
        Optional<Planner> run(TrialContext context);
    }

    /** @param priority that of the survey */
    public SurveyedPlanner(SurveyRun run, Priority priority) {
        survey = new SurveyBatch(Batch.of(SearchPhase.WITHOUT_FAULTS, run, this::runSurvey), priority);
    }

    private record SurveyBatch(Batch<?> only, Priority ofOnly) implements Planner {
        @Override
        public Optional<Batch<?>> batch(long number) {
            return number == 0 ? Optional.of(only) : Optional.empty();
        }

        @Override
        public Priority priority(long number) {
            return number == 0 ? ofOnly : Priority.OPTIONAL;
        }
    }

    private Attempt<SurveyRun> runSurvey(TrialContext context, SurveyRun run) {
        Optional<Planner> result = run.run(context);
        // The workers of a joined search may survey at the same time. Their results are equal.
        result.ifPresent(planner -> planned.compareAndSet(null, planner));
        return Attempt.of(run, result.isPresent() ? TrialStatus.PASSED : TrialStatus.UNDECIDED);
    }

    /** Returns the planner whose batch 0 is the survey. */
    public Planner survey() {
        return survey;
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        return planned().orElseThrow().batch(number);
    }

    @Override
    public Optional<Prerequisite> prerequisite(long number) {
        Optional<Planner> known = planned();
        return known.isEmpty() ? Optional.of(new Prerequisite.FirstBatchOf(survey)) : known.get().prerequisite(number);
    }

    @Override
    public Priority priority(long number) {
        return planned().orElse(Planner.NONE).priority(number);
    }

    /** Returns the planner of the trials, or empty until the survey has run. */
    private Optional<Planner> planned() {
        return Optional.ofNullable(planned.get());
    }
}
