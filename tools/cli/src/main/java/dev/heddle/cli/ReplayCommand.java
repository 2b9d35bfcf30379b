package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.ReplayReport;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.run.RunObserver;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle replay}: replays saved schedules. */
@Command(name = "replay", description = {
    "Replay a saved schedule, and explain its violation.",
    "Exits with 10 if the recorded violation occurs, with 12 if it does not, and with 11 if the code no longer"
            + " follows the schedule."})
final class ReplayCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE", arity = "1..*", description = "The files to replay.")
    private List<String> files = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @ListedUnder(OptionGroup.RUN)
    @Option(names = "--lenient", description = "Skip events that are no longer possible.")
    private boolean lenient;

    @ListedUnder(OptionGroup.RUN)
    @Option(names = "--exact", description = "Run only what is written: do not follow changed code or search nearby.")
    private boolean exact;

    @ListedUnder(OptionGroup.RUN)
    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Replay N times in one JVM; the results must match. Default: 1.")
    private int times = 1;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--trace", paramLabel = "FILE", description = "Write an explanation and all steps to a file.")
    private String trace;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--no-explanation", description = "Skip the explanation, which requires extra replays.")
    private boolean noExplanation;

    @ListedUnder(OptionGroup.VERDICT)
    @Option(names = "--as-test",
            description = "Judge the schedules as regression tests: pass if no property is violated.")
    private boolean asTest;

    ReplayCommand() {
        super(Settings.about(Setting.Topic.CHECKS), Settings.BUGS, Settings.WAIVE, Settings.ACCEPT,
                Settings.REWRITE);
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Replay a failure that 'heddle fuzz' has saved",
                        "heddle replay runs/raft-raft-45-1/minimized.schedule")
                .example("Check a fix: exits with 0 if no property is violated any more",
                        "heddle replay minimized.schedule --as-test --classpath 'classes:lib/*'")
                .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                .common("--as-test", "Pass if no property is violated, like a regression test.")
                .common("--rewrite", "Like --as-test, and update the files for today's code.")
                .common("--lenient", "Skip events that are no longer possible.")
                .common("--trace", "Write the explanation and all steps to a file.");
    }

    @Override
    public Integer call() {
        if (asTest || settings().get(Settings.REWRITE)) {
            return replayAsTests();
        }
        if (lenient && exact) {
            throw new UsageException("--exact cannot be combined with --lenient; remove one");
        }
        if (times < 1) {
            throw new UsageException("--times must be at least 1, was " + times);
        }
        if (trace != null) {
            TextFile.check("--trace", trace, files.get(0));
        }
        if (trace != null && files.size() > 1) {
            throw new UsageException("--trace takes one schedule, but got " + files.size());
        }
        List<ReplayReport> reports = new ArrayList<>();
        for (String file : files) {
            ReplayReport report = new ReplayReport(file, reproduce(file));
            reports.add(report);
            print(report);
        }
        ReplayReport deciding = Collections.min(reports, Comparator.comparingInt(one -> ExitCode.rank(one.exit())));
        output().result(JsonParts.result(deciding.exit(), deciding.message())
                .put("explanation", deciding.explanation())
                .put("notCovered", deciding.notCovered())
                .put("schedules", reports.stream().map(ReplayReport::json).toList()));
        return deciding.exit();
    }

    private int replayAsTests() {
        if (lenient || exact || times != 1 || trace != null || noExplanation || settings().has(Settings.BUGS)) {
            throw new UsageException((asTest ? "--as-test" : "--rewrite")
                    + " cannot be combined with --lenient, --exact, --times, --trace, --no-explanation or --bug;"
                    + " remove one");
        }
        RunRequest request = request(new RunTask.Schedules(files.stream().map(ScheduleFile::pathOf).toList()));
        RunResult result = run(request, new TerminalObserver(output(), request));
        Verdict verdict = result.verdict();
        output().result(JsonParts.result(verdict.exit(), verdict.passed() ? null : verdict.reason())
                .put("regressions", result.replays().stream().map(JsonParts::replay).toList()));
        return verdict.exit();
    }

    /** Runs a request for one schedule, so that an error, such as running out of memory, does not stop the others. */
    private CaseResult reproduce(String file) {
        try {
            RunTask task = new RunTask.Reproduction(
                    ScheduleFile.pathOf(file), strictness(), times, !noExplanation, trace != null);
            return run(request(task), observerOf(file)).cases().get(0).result();
        } catch (UsageException e) {
            return CaseResult.invalid(Problem.Mistake.of(e));
        } catch (Throwable e) {
            return CaseResult.of(Status.INTERNAL_ERROR, new ErrorReporter(output()).internal(e), List.of());
        }
    }

    private RunTask.Strictness strictness() {
        if (exact) {
            return RunTask.Strictness.EXACT;
        }
        return lenient ? RunTask.Strictness.LENIENT : RunTask.Strictness.NEARBY;
    }

    private RunRequest request(RunTask task) {
        return new RunRequest(task, classPath.paths(), settings(), Path.of("runs"));
    }

    private RunResult run(RunRequest request, RunObserver observer) {
        TerminalListener listener = new TerminalListener(output(), status(), false);
        return new TerminalHost(environment(), request, classPath, listener).run(observer);
    }

    private RunObserver observerOf(String file) {
        return new RunObserver() {
            @Override
            public void replayed(CaseResult unexplained) {
                printHeadline(new ReplayReport(file, unexplained));
            }

            @Override
            public void traced(String text) {
                TextFile.write(environment(), "--trace", trace, text);
            }
        };
    }

    private void print(ReplayReport report) {
        if (report.isError()) {
            output().remark(report.message());
            return;
        }
        // After a replay, the observer has printed the headline without waiting for the explanation.
        if (report.result().replay().isEmpty()) {
            printHeadline(report);
        }
        report.details().forEach(output()::detail);
    }

    private void printHeadline(ReplayReport report) {
        output().layout().addPath(Path.of(report.file()));
        output().line(report.headline());
    }
}
