package dev.heddle.runner.suite;

import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.run.RunHost;
import dev.heddle.runner.run.RunObserver;
import dev.heddle.runner.run.TestsRunner;
import java.util.Optional;

/**
 * The extension that runs a project's own tests in many schedules.
 *
 * @param idle the test executors that earlier runs have left, if this JVM has several runs
 */
public record ExistingTests(Optional<IdleExecutors> idle) implements TestsRunner {
    @Override
    public RunResult run(RunRequest request, RunTask.Tests task, RunHost host, RunObserver observer) {
        return new ExistingTestsRun(request, host, observer, idle).run(task);
    }

    @Override
    public RunResult run(RunRequest request, RunTask.EmbeddedTests task, RunHost host, RunObserver observer) {
        return new ExistingTestsRun(request, host, observer, idle).run(task);
    }
}
