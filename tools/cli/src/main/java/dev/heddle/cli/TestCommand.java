package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.option.DateOption;
import dev.heddle.cli.option.JobsOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.report.json.Json;
import dev.heddle.runner.RunFiles;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.SuiteReports;
import dev.heddle.runner.suite.SuiteRun;
import dev.heddle.runner.suite.TestClasses;
import dev.heddle.runner.suite.TestDiscovery;
import dev.heddle.runner.suite.TestVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle test}: runs existing tests in many orders. */
@Command(name = "test", description = "Run your existing tests in many orders, and explain those that are flaky.")
final class TestCommand extends Subcommand {
    @Parameters(
            paramLabel = "CLASS[#METHOD]",
            description = "The tests to run (default: all). The package may be left out, and * stands for any text.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--exclude", paramLabel = "CLASS", description = "Leave these classes out; repeatable.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--scan",
            paramLabel = "JAR",
            description = "Look for tests only in this jar or folder of the class path; repeatable.")
    private List<Path> scanned = new ArrayList<>();

    @Option(
            names = "--executions",
            paramLabel = "N",
            description = "The number of orders for each test (default: 100). With 1, the order is always the same.")
    private int executions = SuiteOptions.EXECUTIONS;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of all random choices (default: 1).")
    private long seed = 1;

    @Mixin
    private DateOption beginsAt;

    @Option(names = "--schedule", paramLabel = "FILE", description = "Only replay and explain this saved order.")
    private String schedule;

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "The folder of schedules that are replayed first (default: src/test/heddle).")
    private Path corpus = Path.of(SuiteOptions.CORPUS);

    @Mixin
    private JobsOption jobs;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the run's files (default: runs/test).")
    private Path out = Path.of("runs", "test");

    @Option(names = "--reports", paramLabel = "DIR", description = "The folder for JUnit XML (default: --out).")
    private Path reports;

    @Option(names = "--if-any", hidden = true, description = "Succeed if there are no tests, as in a module.")
    private boolean ifAny;

    @Override
    public Integer call() {
        List<Path> paths = classPath.paths();
        if (paths.isEmpty()) {
            throw new UsageException("missing --classpath; name the folders and jars of the tests and their libraries");
        }
        UsageException.requirePositive("--executions", executions);
        StartDate date = beginsAt.date();
        if (date != null && schedule != null) {
            throw new UsageException(
                    "--begins-at has no effect on a schedule; remove the option, or edit the schedule");
        }
        RunFiles.requireWritable(out.toString());
        TerminalListener listener = new TerminalListener(output(), status(), find -> {});
        List<Schedule> kept = schedule == null ? SuiteOptions.corpus(corpus) : List.of(SuiteOptions.read(schedule));
        List<TestSelection> classes = schedule == null
                ? discover(paths)
                : List.of(SuiteOptions.subject(kept.get(0)));
        if (classes.isEmpty()) {
            output().result(JsonParts.result(ExitCode.OK, "there are no tests").put("tests", List.of()));
            return ExitCode.OK;
        }
        SuiteOptions options = new SuiteOptions(
                TestClasses.on(paths), seed, date, schedule == null ? executions : 0, kept, out, this::replayCommand);
        List<TestVerdict> verdicts = new SuiteRun(options, listener, environment().control())
                .run(classes, jobs.count(), this::tell);
        if (!environment().control().stopRequested()) {
            requireAll(classes, verdicts);
        }
        return conclude(new SuiteReports(verdicts, options));
    }

    private List<TestSelection> discover(List<Path> paths) {
        status().begins("looking for tests");
        try {
            TargetClassPath.requireUsable(scanned);
        } catch (LoadingException e) {
            throw new UsageException(e.getMessage().replace("class path", "--scan"), e);
        }
        List<TestSelection> found = new TestDiscovery(paths, scanned.isEmpty() ? paths : scanned).find(names, excluded);
        if (found.isEmpty() && !ifAny) {
            throw new UsageException("no tests were found" + (names.isEmpty() ? "" : " in " + String.join(", ", names))
                    + "; compile them, and put them on the class path with their framework");
        }
        return found;
    }

    private String replayCommand(Path file) {
        List<String> arguments = new ArrayList<>(List.of("test", "--schedule", file.toString()));
        arguments.addAll(classPath.arguments());
        return Launch.replayCommand(file.toString(), arguments);
    }

    private void tell(List<TestVerdict> ofClass) {
        ofClass.stream().filter(verdict -> !verdict.message().isEmpty() || !verdict.details().isEmpty())
                .forEach(verdict -> output().paragraph(verdict.lines()));
        try {
            SuiteReports.writeXml(ofClass, reports == null ? out : reports);
        } catch (IOException e) {
            output().remark("cannot write the XML of " + ofClass.get(0).className() + ": " + FileErrors.words(e));
        }
    }

    /** Refuses the name of a test that no class has, because a run that ignored it would seem to have checked it. */
    private static void requireAll(List<TestSelection> classes, List<TestVerdict> verdicts) {
        for (String test : classes.stream().flatMap(selection -> selection.tests().stream()).toList()) {
            if (verdicts.stream().map(TestVerdict::test).noneMatch(name -> name.equals(TestProgress.FIXTURE)
                    || name.equals(test) || TestSelection.method(name).equals(test))) {
                throw new UsageException("there is no test '" + test + "' in " + classes.stream()
                        .filter(selection -> selection.tests().contains(test)).findFirst().orElseThrow().className()
                        + "; run the class without #METHOD and with --json to see the names of its tests");
            }
        }
    }

    private int conclude(SuiteReports suite) {
        int exit = environment().control().stopRequested() ? ExitCode.INTERRUPTED : suite.exit();
        String summary = exit == ExitCode.INTERRUPTED
                ? "interrupted; " + Quantity.of(suite.verdicts().size(), "test") + " ran, the last in fewer orders"
                : suite.summary() + (exit == ExitCode.USAGE ? "; nothing was checked" : "");
        output().line(summary + String.format(Locale.ROOT, " (%.0f s)", Launch.secondsSinceStart()));
        Path page = null;
        try {
            page = suite.writePage();
            if (exit == ExitCode.VIOLATION) {
                output().detail("all results: " + page);
            }
        } catch (IOException e) {
            output().remark("cannot write the summary page: " + FileErrors.words(e));
        }
        output().result(JsonParts.result(exit, summary).put("seed", seed)
                .put("seconds", Json.rounded(Launch.secondsSinceStart())).put("report", page)
                .put("tests", suite.verdicts().stream().map(TestCommand::json).toList()));
        return exit;
    }

    private static Json json(TestVerdict verdict) {
        return new Json()
                .put("name", verdict.name())
                .put("outcome", verdict.outcome().id())
                .put("executions", verdict.executions().count())
                .put("failures", verdict.executions().failed())
                .put("execution", verdict.executions().firstFailed())
                .put("schedule", verdict.files() == null ? null : verdict.files().schedule())
                .put("report", verdict.files() == null ? null : verdict.files().page())
                .put("message", verdict.message())
                .put("details", verdict.explanation());
    }
}
