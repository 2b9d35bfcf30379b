package dev.heddle.runner.pipeline;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.minimizer.Execution;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.Verification;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.minimize.MinimizedFailure;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verify.ReplayCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A failing execution of a scenario, with the results of the stages that it has completed. */
public final class ScenarioFailure implements Counterexample {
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
        explanation = exit() == ExitCode.VIOLATION ? Explainer.interrupted(violation()) : Explanation.NONE;
        return exit() == ExitCode.VIOLATION;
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
            boolean primary = FuzzResult.primary(all).orElseThrow() == this;
            Explainer.Shown found = new Explainer.Shown("found", failing.schedule(), schedule);
            List<Explainer.Shown> shown = !shortened() ? List.of(found)
                    : deferred ? List.of(minimized.shown()) : List.of(minimized.shown(), found);
            page = explainer.savePage(primary ? Explainer.PAGE : RunFiles.name("found", all.indexOf(this), ".html"),
                    shown, explanation(), run.plan().options().keepGoing() ? RunSummary.SUMMARY : null);
        }
    }

    public FailingExecution original() {
        return failing;
    }

    @Override
    public Path schedule() {
        return schedule;
    }

    public Verification verification() {
        return verification;
    }

    /** Returns the minimization result, or null if minimization was not attempted. */
    public MinimizedFailure minimized() {
        return minimized;
    }

    /** Returns the explanation of the {@link #shortest} schedule. */
    public Explanation explanation() {
        return shortened() ? minimized.explanation() : explanation;
    }

    /** Returns the report page, or null. */
    public Path page() {
        return page;
    }

    /** Returns the violation, or null. */
    public Violation violation() {
        return failing.outcome() instanceof Outcome.Violated violated ? violated.violation() : null;
    }

    /** Returns the target's uncontrolled behavior that ended the execution, or null. */
    public UncontrolledBehavior uncontrolled() {
        return failing.outcome() instanceof Outcome.Unsupported rejected ? rejected.uncontrolled() : null;
    }

    boolean exceedsLimit() {
        return uncontrolled() != null && uncontrolled().exceedsLimit();
    }

    /** Returns the error in the scenario's own code, or null. */
    public HookError error() {
        return failing.outcome() instanceof Outcome.Faulty faulty ? faulty.error() : null;
    }

    /** Returns a one-line description of uncontrolled behavior in the search or in the verification replay, or null. */
    public String rejection() {
        return uncontrolled() != null ? uncontrolled().what() : verification.rejection();
    }

    /** Returns the run's exit code if this is the primary failure. */
    public int exit() {
        if (error() != null) {
            return ExitCode.USAGE;
        }
        return uncontrolled() != null ? ExitCode.UNSUPPORTED : verification.exit();
    }

    /** Returns true if a violation's schedule was saved and did not fail verification. */
    public boolean replayable() {
        return exit() == ExitCode.VIOLATION && schedule != null;
    }

    /** Returns true if a minimized schedule was saved and did not fail verification. */
    public boolean shortened() {
        return minimized != null && minimized.replayable();
    }

    /** Returns the minimized schedule if usable, otherwise the original. */
    public Path shortest() {
        return shortened() ? minimized.schedule() : schedule;
    }

    /** Returns the command that replays the {@link #shortest} schedule. */
    public String replayCommand() {
        return run.context().verifier().command(shortest());
    }

    /** Returns the violation in the {@link #shortest} schedule. */
    public Violation shortestViolation() {
        return shortened() ? minimized.minimized().execution().violation() : violation();
    }

    /** Returns the verdict on the violated property, or on the whole scenario if the failure is not a violation. */
    TestVerdict verdict() {
        String message = violation() != null ? shortestViolation().detail()
                : error() != null ? error().getMessage() : uncontrolled().what();
        String origin = "execution " + Quantity.of(failing.execution());
        return new TestVerdict(run.target().header().target(), violation() == null ? "" : violation().signature(),
                exit() == ExitCode.UNSUPPORTED ? TestVerdict.Kind.UNSUPPORTED : TestVerdict.Kind.FAILED,
                new TestVerdict.Executions(1, 1, failing.execution(), 0, false), message,
                Stream.concat(Stream.of(origin), explanation().body().stream()).toList(),
                schedule == null ? null : new TestVerdict.Saved(shortest(), page, replayCommand()));
    }
}
