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
        RunTask task = request.task();
        if (task instanceof RunTask.Fuzz fuzz) {
            return new ScenarioRun(request, fuzz, host, observer).run();
        }
        if (task instanceof RunTask.Schedules schedules) {
            List<TestCase> cases = new ScheduleCases(request, host, observer).replay(schedules.files());
            return RunResult.ofCases(Shard.WHOLE, cases, Optional.empty());
        }
        if (task instanceof RunTask.Reproduction reproduction) {
            TestCase only = new ScheduleCases(request, host, observer).reproduce(reproduction);
            return RunResult.ofCases(Shard.WHOLE, List.of(only), Optional.empty());
        }
        ExistingTestsRun existing = new ExistingTestsRun(request, host, observer);
        return task instanceof RunTask.Tests tests ? existing.run(tests) : existing.run((RunTask.EmbeddedTests) task);
    }
}
