package dev.heddle.runner.run;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.OperatingSystem;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The runner that turns a request into a result: it replays the regression schedules, searches, and judges. The command
 * line, Maven, Gradle, sbt and JUnit all end up here, so they agree on every verdict.
 */
public record RequestRunner(RunHost host, RunObserver observer) {

    /**
     * Runs a request. Failures are on disk before the observer hears of them.
     *
     * @throws UsageException if the request is invalid, or the operating system is not supported
     * @throws HookError if the scenario's own code throws before its first execution
     * @throws UncontrolledException if the scenario hangs before its first execution
     */
    public RunResult run(RunRequest request) {
        OperatingSystem.requireSupported();
        warnAboutMistypedDirectory(request.settings());
        warnAboutFormerList(request.settings());
        return switch (request.task()) {
            case RunTask.Fuzz fuzz -> new ScenarioRun(request, fuzz, host, observer).run();
            case RunTask.Schedules schedules ->
                resultOf(new ScheduleCases(request, host, observer).replay(schedules.files()));
            case RunTask.Reproduction reproduction ->
                resultOf(List.of(new ScheduleCases(request, host, observer).reproduce(reproduction)));
            case RunTask.Tests tests -> host.existingTests().run(request, tests, host, observer);
            case RunTask.EmbeddedTests tests -> host.existingTests().run(request, tests, host, observer);
        };
    }

    private static RunResult resultOf(List<TestCase> cases) {
        return RunResult.ofCases(Shard.WHOLE, cases, Optional.empty());
    }

    /** Warns about a missing regression directory, unless it is a module's default one, or the run may create it. */
    private void warnAboutMistypedDirectory(SettingValues values) {
        Path directory = values.get(Settings.REGRESSIONS);
        boolean isCreated = values.get(Settings.KEEP) || values.get(Settings.WRITE_ACCEPTED);
        if (!values.isDefault(Settings.REGRESSIONS) && !isCreated && !Files.exists(directory)) {
            host.context().listener().note(values.spelling(Settings.REGRESSIONS) + " " + directory
                    + " is not a directory, so no schedule is replayed; correct the path");
        }
    }

    /** Warns about a list of accepted failures that has its former name, unless the user has specified a list. */
    private void warnAboutFormerList(SettingValues values) {
        Path former = values.get(Settings.REGRESSIONS).resolve("known-flaky.txt");
        if (!values.has(Settings.ACCEPT) && Files.exists(former)) {
            host.context().listener().note(former + " is not read, so it accepts nothing; rename it to "
                    + AcceptedFailures.FILE_NAME + ", or move its entries there");
        }
    }
}
