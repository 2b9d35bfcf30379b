package dev.heddle.runner.run;

import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;

/** The extension that runs the requests for existing tests. */
public interface TestsRunner {
    /** Runs tests in a JVM of Heddle's own. */
    RunResult run(RunRequest request, RunTask.Tests task, RunHost host, RunObserver observer);

    /** Runs tests in the JVM of a test framework. */
    RunResult run(RunRequest request, RunTask.EmbeddedTests task, RunHost host, RunObserver observer);
}
