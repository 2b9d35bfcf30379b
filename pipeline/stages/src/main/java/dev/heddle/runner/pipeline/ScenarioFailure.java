package dev.heddle.runner.pipeline;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Tuning;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.Verification;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.minimize.MinimizedFailure;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.SavedSchedule;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.search.Checkpointer;
import dev.heddle.runner.verify.ReplayCheck;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A failing execution of a scenario, with the results of the stages that it has completed. Its own schedule is verified
 * and explained only if there is no minimized one that can be replayed.
 */
final class ScenarioFailure implements Counterexample {
    private final FuzzRun run;
    private final FailingExecution failing;
    /** All failures in the run, used to number this one. */
    private final List<ScenarioFailure> all;
    private final Checkpointer checkpointer;
    private final Recordings recordings;
    private final Explainer explainer;
    private @Nullable Path schedule;
    private Verification verification = Verification.NONE;
    private @Nullable MinimizedFailure minimized;
    private Explanation explanation = Explanation.NONE;
    private @Nullable Path page;

    ScenarioFailure(FuzzRun run, CounterexampleFiles.Saved saved, List<ScenarioFailure> all,
            Checkpointer checkpointer) {
        this.run = run;
        this.all = all;
        this.checkpointer = checkpointer;
        failing = saved.failing();
        schedule = saved.schedule();
        recordings = new Recordings(run.target());
        explainer = new Explainer(run.context(), recordings, run.files());
    }

    /** Records that this failure is to be explained, so that its summary says why if that never happens. */
    void awaitExplanation() {
        if (isRepeatableViolation()) {
            explanation = Explainer.interrupted(violation());
        }
    }

    @Override
    public boolean screen() {
        return isRepeatableViolation();
    }

    @Override
    public void minimize() {
        if (schedule == null || run.plan().minimizing() == null) {
            return;
        }
        Execution found = Execution.of(run.target().target().nodes(), failing.schedule(), violation(), failing.cost());
        Minimization minimization = new Minimization(verifying(), recordings, run.files(), run.plan().minimizing());
        int number = all.indexOf(this);
        MinimizedFailure result = checkpointer.minimized(failing)
                .map(earlier -> minimization.reuse(found, earlier, number)).filter(MinimizedFailure::replayable)
                .orElseGet(() -> minimization.run(found, number));
        minimized = result;
        Minimization.Finished.of(result).ifPresent(finished -> checkpointer.saveMinimized(failing, finished));
    }

    /** Returns true if not even the schedule that the search found reproduces the violation. */
    boolean failedVerification() {
        return verification.contradictsFailure();
    }

    @Override
    public void explain() {
        if (replayableMinimized().isPresent()) {
            return;
        }
        if (isLostByUpgrade()) {
            explanation = Explanation.untold(violation(), "this release of Heddle does not reproduce the failure;"
                    + " replay it with the release that found it");
            return;
        }
        if (schedule == null) {
            explanation = explainer.explain(failing.schedule(), violation(), Map.of(), () -> {});
            return;
        }
        run.context().listener().begins("explaining " + schedule.getFileName());
        ReplayCheck.Attempt check =
                new ReplayCheck(verifying(), recordings, run.files()).of(schedule, failing.schedule());
        explanation = explainer.explain(failing.schedule(), violation(), Map.of(), check::start);
        ReplayCheck.Verified verified = check.finish(RunFiles.name("unrepeatable", all.indexOf(this), ".schedule"));
        schedule = verified.file();
        verification = verified.result();
        if (verification.contradictsFailure()) {
            explanation = Explanation.NONE;
        }
    }

    /** Returns true if only an earlier release shows the violation. It has seen it, so the failure stands. */
    private boolean isLostByUpgrade() {
        if (!checkpointer.isInherited(failing)) {
            return false;
        }
        return !(recordings.of(failing.schedule()).outcome() instanceof Outcome.Violated replayed
                && replayed.violation().isRecordedAs(violation().signature()));
    }

    @Override
    public void save() {
        if (!replayable()) {
            return;
        }
        String name = isPrimary() ? Explainer.PAGE : RunFiles.name("found", all.indexOf(this), ".html");
        boolean linksToSummary = all.size() > 1 || run.plan().options().keepGoing();
        page = explainer.savePage(name, shown(), explanation(), linksToSummary ? RunSummary.SUMMARY : null);
    }

    private boolean isPrimary() {
        return this == Collections.min(all, Comparator.comparing(ScenarioFailure::summary, FailureSummary.PRECEDENCE));
    }

    /**
     * Returns the context for a replay in a fresh JVM. The search has confirmed each finding from a fresh start, so of
     * those that take half a minute to replay, only the first is checked once more.
     */
    private RunContext verifying() {
        boolean isExpensive = failing.cost() > Tuning.EXPENSIVE_STEPS;
        boolean isConfirmedFinding = failing.schedule().isScript();
        if (isExpensive && isConfirmedFinding && !isPrimary()) {
            return run.context().withoutVerifying();
        }
        return run.context();
    }

    /** Returns the schedules of the page. Showing the original beside the minimized one takes a replay. */
    private List<Explainer.Shown> shown() {
        Explainer.Shown found = new Explainer.Shown("found", failing.schedule(), Objects.requireNonNull(schedule));
        if (replayableMinimized().isEmpty()) {
            return List.of(found);
        }
        Explainer.Shown shortest = replayableMinimized().get().shown();
        return failing.cost() > Tuning.EXPENSIVE_STEPS ? List.of(shortest) : List.of(shortest, found);
    }

    @Override
    public @Nullable Path schedule() {
        return schedule;
    }

    /** Returns the explanation of the shortest schedule. */
    private Explanation explanation() {
        return replayableMinimized().map(MinimizedFailure::explanation).orElse(explanation);
    }

    /** Returns the violation of an execution that is known to have one. */
    private Violation violation() {
        return ((Outcome.Violated) failing.outcome()).violation();
    }

    /** Returns true for a violation that has not failed verification. */
    private boolean isRepeatableViolation() {
        return failing.outcome() instanceof Outcome.Violated && !verification.contradictsFailure();
    }

    /** Returns true if a violation's schedule was saved and did not fail verification. */
    private boolean replayable() {
        return isRepeatableViolation() && schedule != null;
    }

    /** Returns the minimized failure, if its schedule was saved and did not fail verification. */
    private Optional<MinimizedFailure> replayableMinimized() {
        return Optional.ofNullable(minimized).filter(MinimizedFailure::replayable);
    }

    /** Returns the results so far as plain data. */
    FailureSummary summary() {
        FailureSummary.Found found = FailureSummary.Found.of(
                failing, run.plan().options(), SavedSchedule.of(schedule, failing.schedule(), verification));
        Path shortest = replayableMinimized().map(MinimizedFailure::schedule).orElse(schedule);
        String replay = shortest == null ? "" : run.context().verifier().command(shortest);
        return new FailureSummary(problem(), found, Optional.ofNullable(minimized).map(MinimizedFailure::summary),
                FailureSummary.Explained.of(explanation(), page, replay));
    }

    private Problem problem() {
        if (failing.outcome() instanceof Outcome.Unsupported unsupported) {
            return Problem.Unsupported.of(unsupported.uncontrolled());
        }
        if (failing.outcome() instanceof Outcome.Faulty faulty) {
            String partial = schedule == null ? "" : "; the partial schedule is " + schedule;
            return Problem.Mistake.of(new UsageException(faulty.error().getMessage() + partial, faulty.error()));
        }
        return Problem.Violated.of(violation());
    }
}
