package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The entry point of a {@link ForkedJvm}. It logs its progress, and leaves the result for the parent to present. */
public final class RequestMain {
    private RequestMain() {}

    /** @param arguments the file with the request, and the file for the result */
    public static void main(String[] arguments) throws IOException {
        RunRequest request = RunRequest.parse(Files.readString(Path.of(arguments[0])));
        Path resultFile = Path.of(arguments[1]);
        Environment environment = Main.prepare();
        Output output = new Output(environment.out(), environment.err(), List.of(), TextLayout.ofBuild());
        TargetClassPath.beforeWeaving(output::note);
        environment.interrupts().lastWords(() -> output.remark(Verdict.INTERRUPTED.reason()));
        environment.interrupts().onExit(new ErrorReporter(output)::exited);
        Main.runAndExit(environment, () -> {
            RunResult result = run(request, environment, output);
            if (result.isInterrupted()) {
                // The build is ending too, and may not read the result.
                result.cases().forEach(new ResultPrinter(output)::testCase);
                result.suite().ifPresent(suite -> output.line(result.testCounts()));
            }
            return save(result, resultFile, output);
        });
    }

    private static RunResult run(RunRequest request, Environment environment, Output output) {
        TerminalListener listener = new TerminalListener(output, environment.status(), false);
        try {
            return new TerminalHost(environment, request, ClassPathOption.of(request.classPath()), listener)
                    .run(new BuildObserver(output, request, listener));
        } catch (UsageException | HookError e) {
            return RunResult.ofError(Status.INVALID, ErrorReporter.oneLine(e.getMessage()));
        } catch (UncontrolledException e) {
            Problem.Unsupported action = Problem.Unsupported.of(e.behavior());
            action.details().forEach(output::note);
            return RunResult.ofError(Status.UNSUPPORTED, action.headline());
        } catch (Throwable e) {
            return RunResult.ofError(Status.INTERNAL_ERROR, new ErrorReporter(output).bugReport(e));
        }
    }

    private static int save(RunResult result, Path file, Output output) {
        try {
            WholeFile.write(file, ResultFile.json(result, file.getParent()));
            return result.verdict().exit();
        } catch (IOException e) {
            result.cases().forEach(new ResultPrinter(output)::testCase);
            output.remark("cannot write the result to " + file + ": " + FileErrors.words(e));
            return ExitCode.INTERNAL;
        }
    }

    /** Logs only the headline of a scenario's failure, which may be known minutes before its case ends. */
    private static final class BuildObserver extends TerminalObserver {
        private final TerminalListener listener;

        BuildObserver(Output output, RunRequest request, TerminalListener listener) {
            super(output, request);
            this.listener = listener;
        }

        @Override
        public void found(FailureSummary failure) {
            failure.violation().ifPresent(violation -> listener.failed(violation.headline()));
        }

        @Override
        public void regressionFailed(String headline) {
            listener.failed(headline);
        }

        @Override
        public void caseEnded(TestCase ended) {
            // The build tool logs the cases, with its own log levels.
        }
    }
}
