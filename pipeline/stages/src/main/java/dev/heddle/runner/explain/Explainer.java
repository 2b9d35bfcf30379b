package dev.heddle.runner.explain;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.save.RunFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The explanations, traces and report pages of a scenario's schedules. Work on them is abandoned if the run is overdue.
 */
public record Explainer(RunContext context, Recordings recordings, RunFiles files) {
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

    /**
     * Explains a violation, and notifies the listener before and after.
     *
     * @param onRecorded see {@link Recordings#explain}
     */
    public Explanation explain(
            Schedule schedule, Violation violation, Map<Schedule, Long> passed, Runnable onRecorded) {
        context.listener().failed(violation.headline());
        long startNanos = WallClock.nanos();
        Explanation explanation = explainSilently(schedule, violation, passed, onRecorded);
        context.listener().explained(explanation, recordings.target()::sourcePath, WallClock.nanos() - startNanos);
        return explanation;
    }

    /** Like {@link #explain}, without the listener. */
    public Explanation explainSilently(
            Schedule schedule, Violation violation, Map<Schedule, Long> passed, Runnable onRecorded) {
        return context
                .unlessOverdue(() -> recordings.explain(schedule, violation, passed, context.control(), onRecorded))
                .orElse(interrupted(violation));
    }

    /** Saves all steps of a schedule as text, below its explanation. */
    public void saveTrace(String name, Schedule schedule, Explanation explanation) {
        save(name, () -> TraceFormatter.text(schedule.header(), explanation.lines(), recordings.of(schedule).steps()));
    }

    /**
     * Saves a report page. Returns its file, or null.
     *
     * @param schedules the schedules to show, beginning with the one that is explained
     * @param summary the name of the summary page to link to, or null
     */
    public @Nullable Path savePage(String name, List<Shown> schedules, Explanation explanation,
            @Nullable String summary) {
        context.listener().begins("writing " + name);
        Shown first = schedules.get(0);
        files.saveLog(name, explanation);
        return save(name, () -> {
            List<RecordedExecution> executions = new ArrayList<>();
            for (Shown one : schedules) {
                Recordings.Entry replay = recordings.of(one.schedule);
                if (replay.outcome() instanceof Outcome.Violated) {
                    executions.add(RecordedExecution.of(one.name,
                            new SpaceTime(one.schedule, replay.steps(), replay.outcome()),
                            one == first ? explanation : Explanation.NONE, recordings.target()::sourceOf));
                }
            }
            String command = context.verifier().command(first.file);
            return executions.isEmpty() ? null : new ReportPage(executions, command, summary).html();
        });
    }

    private @Nullable Path save(String name, Callable<String> content) {
        return files.saveOptional(name, () -> context.unlessOverdue(content));
    }
}
