package dev.heddle.runner.explain;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.save.RunFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The explanations, traces and report pages of a scenario's schedules. Work on them is abandoned if the run is stopped.
 */
public record Explainer(RunContext context, ResolvedTarget target, RunFiles files) {
    /** The file name of the primary failure's page. */
    public static final String PAGE = "report.html";

    /**
     * A schedule on a report page.
     *
     * @param name the label of its tab
     */
    public record Shown(String name, Schedule schedule, Path file) {}

    /** Returns the placeholder used if the run is stopped before a violation is explained. */
    public static Explanation interrupted(Violation violation) {
        return Explanation.untold(violation, "the run was interrupted");
    }

    /** Explains a violation, and notifies the listener immediately. */
    public Explanation explain(Schedule schedule, Violation violation, Map<Schedule, Long> passed) {
        Explanation explanation = context.unlessStopped(() -> target.explanation(schedule, violation, passed))
                .orElse(interrupted(violation));
        context.listener().explained(explanation);
        return explanation;
    }

    /** Saves all steps of a schedule as text, below its explanation. */
    public void saveTrace(String name, Schedule schedule, Explanation explanation) {
        save(name, () -> TraceFormatter.text(schedule.header(), explanation.lines(), target.record(schedule)));
    }

    /**
     * Saves a report page. Returns its file, or null.
     *
     * @param schedules the schedules to show, beginning with the one that is explained
     * @param summary the name of the summary page to link to, or null
     */
    public Path savePage(String name, List<Shown> schedules, Explanation explanation, String summary) {
        context.listener().begins("writing " + name);
        Shown first = schedules.get(0);
        return save(name, () -> {
            List<RecordedExecution> executions = schedules.stream()
                    .map(one -> RecordedReplay.of(one.name, one.schedule, target,
                            one == first ? explanation : Explanation.NONE))
                    .filter(replay -> replay.result().outcome() instanceof Outcome.Violated)
                    .map(RecordedReplay::execution).toList();
            String command = context.verifier().command(first.file);
            return executions.isEmpty() ? null : new ReportPage(executions, command, summary).html();
        });
    }

    private Path save(String name, Callable<String> content) {
        return files.saveOptional(name, () -> context.unlessStopped(content));
    }
}
