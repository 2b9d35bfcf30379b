package dev.heddle.runner.pipeline;

import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.minimizer.Tuning;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.Verification;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.SavedSchedule;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A question, or a violation that a known defect excuses. The search has confirmed a finding from a fresh start, and
 * has left out the requests that it does not seem to need. It gets an explanation and a page, but is not worth the time
 * to minimize it.
 */
final class ScenarioWarning implements Counterexample {

    /** The most warnings that get a page if a replay takes seconds. The others get one when they are replayed. */
    private static final int MAX_EXPENSIVE = 3;

    private final FuzzRun run;
    private final CounterexampleFiles.Saved saved;
    private final int number;
    private final Violation violation;
    private final Explainer explainer;
    private Explanation explanation;
    private @Nullable Path page;

    /** @param number its 0-based index among the warnings of the run */
    ScenarioWarning(FuzzRun run, CounterexampleFiles.Saved saved, int number) {
        this.run = run;
        this.saved = saved;
        this.number = number;
        violation = ((Outcome.Violated) saved.failing().outcome()).violation();
        explainer = new Explainer(run.context(), new Recordings(run.target()), run.files());
        explanation = new Explanation(violation.headline(), List.of(), List.of(),
                Explanation.Conclusion.of(violation.evidence().differences()));
    }

    /**
     * Returns the warnings whose steps are explained. A known defect has its report instead. A server error comes last,
     * as its exception says most.
     */
    static Stream<ScenarioWarning> worthExplaining(List<ScenarioWarning> warnings) {
        List<ScenarioWarning> all = warnings.stream().filter(warning -> warning.violation.defect().isEmpty()).toList();
        Comparator<ScenarioWarning> errorsLast =
                Comparator.comparing(warning -> warning.violation.invariant().equals(SelfCheck.NO_SERVER_ERROR.id()));
        Stream<ScenarioWarning> cheap = all.stream().filter(warning -> !warning.isExpensive());
        Stream<ScenarioWarning> expensive = all.stream().filter(ScenarioWarning::isExpensive);
        return Stream.concat(cheap, expensive.sorted(errorsLast).limit(MAX_EXPENSIVE));
    }

    private boolean isExpensive() {
        return saved.failing().cost() > Tuning.EXPENSIVE_STEPS;
    }

    @Override
    public @Nullable Path schedule() {
        return saved.schedule();
    }

    @Override
    public boolean screen() {
        return schedule() != null;
    }

    /** Returns the schedule file of a warning that has passed the screening. */
    private Path file() {
        return Objects.requireNonNull(schedule());
    }

    @Override
    public void minimize() {}

    @Override
    public void explain() {
        run.context().listener().begins("explaining " + file().getFileName());
        explanation = explainer.explainSilently(saved.failing().schedule(), violation, Map.of(), () -> {});
    }

    @Override
    public void save() {
        List<Explainer.Shown> shown = List.of(new Explainer.Shown("found", saved.failing().schedule(), file()));
        page = explainer.savePage(RunFiles.name("warning", number, ".html"), shown, explanation, RunSummary.SUMMARY);
    }

    FailureSummary summary() {
        SavedSchedule file = SavedSchedule.of(schedule(), saved.failing().schedule(), Verification.NONE);
        String replay = schedule() == null ? "" : run.context().verifier().command(schedule());
        return new FailureSummary(Problem.Violated.ofWarning(violation),
                FailureSummary.Found.of(saved.failing(), run.plan().options(), file), Optional.empty(),
                FailureSummary.Explained.of(explanation, page, replay));
    }
}
