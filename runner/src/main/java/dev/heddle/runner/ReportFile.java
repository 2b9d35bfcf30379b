package dev.heddle.runner;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.explanation.Story;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the report pages of a run.
 *
 * @param campaign the name of the page about the whole campaign, or null if there is none
 */
public record ReportFile(RunContext context, ResolvedTarget target, RunFiles files, String campaign) {
    /** The file name of the primary find's page. */
    public static final String NAME = "report.html";

    /**
     * Writes a page that shows a schedule as found and as minimized.
     *
     * @param file the saved schedule
     * @param story the story of the shortest schedule
     * @return the page, or null if there is nothing to show or the page could not be generated
     */
    public Path write(String name, Schedule found, Path file, MinimizedFind minimized, Story story) {
        boolean shortened = minimized != null && minimized.replayable();
        context.listener().begins("writing " + name);
        try {
            List<RecordedExecution> executions = new ArrayList<>();
            if (shortened) {
                add("minimized", minimized.minimized().execution().schedule(), story, executions);
            }
            add("found", found, shortened ? Story.NONE : story, executions);
            String command = context.verifier().command(shortened ? minimized.schedule() : file);
            return executions.isEmpty() ? null : files.save(name, new ReportPage(executions, command, campaign).html());
        } catch (Exception | HookError e) {
            context.listener().note(
                    name + " could not be generated (" + e + "); the schedule is saved, and 'report' tries again");
            return null;
        }
    }

    private void add(String name, Schedule schedule, Story story, List<RecordedExecution> executions) {
        RecordedReplay replay = RecordedReplay.of(name, schedule, target, story);
        if (replay.result().outcome() instanceof Outcome.Violated) {
            executions.add(replay.execution());
        }
    }
}
