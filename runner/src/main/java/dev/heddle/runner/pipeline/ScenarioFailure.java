package dev.heddle.runner.pipeline;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.minimizer.Execution;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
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
import dev.heddle.runner.verify.ReplayCheck;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A failing execution of a scenario, with the results of the stages that it has completed. */
final class ScenarioFailure implements Counterexample {
    private final FuzzRun run;
    private final FailingExecution failing;
    /** All failures in the run, used to number this one. */
    private final List<ScenarioFailure> all;
    private final Recordings recordings;
    private final Explainer explainer;
    /** True if the execution is expensive. Its own schedule is then replayed only if the minimized one is unusable. */
    private boolean deferred;
    private Path schedule;
    private Verification verification = Verification.NONE;
    private MinimizedFailure minimized;
    private Explanation explanation;
    private Path page;

    ScenarioFailure(FuzzRun run, CounterexampleFiles.Saved saved, List<ScenarioFailure> all) {
        this.run = run;
        this.all = all;
        failing = saved.failing();
        schedule = saved.schedule();
        recordings = new Recordings(run.target());
        explainer = new Explainer(run.context(), recordings, run.files());
    }

    @Override
    public boolean verify() {
        deferred = minimizable() && run.plan().minimizing().options().isExpensive(execution());
        return verify(replayable() && !deferred);
    }

    private boolean verify(boolean replays) {
        if (replays) {
            ReplayCheck.Verified verified = new ReplayCheck(run.context(), recordings, run.files())
                    .verify(schedule, failing.schedule(),
                            RunFiles.name("unrepeatable", all.indexOf(this), ".schedule"));
            schedule = verified.file();
            verification = verified.result();
        }
        explanation = isRepeatableViolation() ? Explainer.interrupted(violation()) : Explanation.NONE;
        return isRepeatableViolation();
    }

    @Override
    public void minimize() {
        if (!minimizable()) {
            return;
        }
        Minimization minimization = new Minimization(run.context(), recordings, run.files(), run.plan().minimizing());
        try {
            minimized = deferred ? minimization.run(execution(), all.indexOf(this))
                    : minimization.run(failing.schedule(), ScheduleOrigin.FOUND, all.indexOf(this));
        } finally {
            verify(deferred && !shortened());
        }
    }

    private boolean minimizable() {
        return replayable() && run.plan().minimizing() != null;
    }

    private Execution execution() {
        return Execution.of(run.target().target().nodes(), failing.schedule(), violation(), failing.cost());
    }

    /** Returns true if verification failed after the failure had been reported. */
    boolean failedDeferredVerification() {
        return deferred && verification.failed();
    }

    @Override
    public void explain() {
        if (!shortened() && !verification.failed()) {
            explanation = explainer.explain(failing.schedule(), violation(), Map.of());
        }
    }

    @Override
    public void save() {
        if (replayable()) {
            boolean primary = this == Collections.min(
                    all, Comparator.comparing(ScenarioFailure::summary, FailureSummary.PRECEDENCE));
            Explainer.Shown found = new Explainer.Shown("found", failing.schedule(), schedule);
            List<Explainer.Shown> shown = !shortened() ? List.of(found)
                    : deferred ? List.of(minimized.shown()) : List.of(minimized.shown(), found);
            page = explainer.savePage(primary ? Explainer.PAGE : RunFiles.name("found", all.indexOf(this), ".html"),
                    shown, explanation(), run.plan().options().keepGoing() ? RunSummary.SUMMARY : null);
        }
    }

    @Override
    public Path schedule() {
        return schedule;
    }

    /** Returns the explanation of the shortest schedule. */
    private Explanation explanation() {
        return shortened() ? minimized.explanation() : explanation;
    }

    /** Returns the violation, or null. */
    private Violation violation() {
        return failing.outcome() instanceof Outcome.Violated violated ? violated.violation() : null;
    }

    /** Returns true for a violation that has not failed verification. */
    private boolean isRepeatableViolation() {
        return failing.outcome() instanceof Outcome.Violated && !verification.failed();
    }

    /** Returns true if a violation's schedule was saved and did not fail verification. */
    private boolean replayable() {
        return isRepeatableViolation() && schedule != null;
    }

    /** Returns true if a minimized schedule was saved and did not fail verification. */
    private boolean shortened() {
        return minimized != null && minimized.replayable();
    }

    /** Returns the results so far as plain data. */
    FailureSummary summary() {
        SearchOptions options = run.plan().options();
        FailureSummary.Found found = new FailureSummary.Found(failing.execution(), failing.signature(),
                options.kindOf(failing), options.profileOf(failing),
                SavedSchedule.of(schedule, failing.schedule(), verification));
        Path shortest = shortened() ? minimized.schedule() : schedule;
        String replay = shortest == null ? "" : run.context().verifier().command(shortest);
        return new FailureSummary(problem(), found, Optional.ofNullable(minimized).map(MinimizedFailure::summary),
                new FailureSummary.Explained(explanation().body(), Optional.ofNullable(page), replay));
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
