package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Saves the schedule and report page for a test failure. */
record FailureFiles(SuiteOptions options, RunListener listener) {
    private static final int MAX_NAME = 120;

    /**
     * Saves a schedule. Returns its file, or null if the schedule could only be printed.
     *
     * @param stem a string that tells the failure from the others of its class
     */
    @Nullable
    Path saveSchedule(String stem, String test, SuiteExecution failing) {
        Schedule schedule = schedule(test, failing);
        return files(schedule).saveSchedule(name(stem) + ".schedule",
                ScheduleFormat.write(schedule, ScheduleOrigin.FOUND,
                        List.of(failing.failure(test).violation().detail())));
    }

    /** Saves the report page for a failure. Returns its file, or null. */
    @Nullable
    Path savePage(String stem, String test, SuiteExecution failing, RecordedExecution execution, String replay) {
        ReportPage page = new ReportPage(List.of(execution), replay, "../" + RunSummary.SUMMARY);
        RunFiles files = files(schedule(test, failing));
        files.saveLog(name(stem) + ".html", execution.explanation());
        return files.save(name(stem) + ".html", page.html());
    }

    static Schedule schedule(String test, SuiteExecution failing) {
        Schedule schedule = failing.interleaving().schedule(test);
        String signature = failing.failure(test).violation().signature();
        List<String> servers = Remark.Topic.SERVER.textsIn(failing.progress().remarks());
        return new Schedule(schedule.header().withViolation(signature).withServers(servers), schedule.events());
    }

    private RunFiles files(Schedule schedule) {
        String className = Interleaving.subject(schedule.header()).className();
        return RunFiles.in(options.out().resolve(className.replace('$', '.')), schedule.header(), listener::note);
    }

    /**
     * Returns a file name. Adds a hash if the test name is not a valid file name, so that two tests never share a file.
     */
    private static String name(String test) {
        String safe = test.replaceAll("[^A-Za-z0-9._-]+", "_");
        return safe.equals(test) && safe.length() <= MAX_NAME
                ? safe
                : safe.substring(0, Math.min(safe.length(), MAX_NAME)) + "-" + Integer.toHexString(test.hashCode());
    }
}
