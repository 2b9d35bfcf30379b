package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.SuiteJson;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.request.TestFilter;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle test}: runs existing tests under many schedules. */
@Command(name = "test", description = {
    "Run your existing tests in many schedules, and explain flaky ones.",
    "Exits with 10 if a test is flaky or fails."})
final class TestCommand extends Subcommand {
    @Parameters(
            paramLabel = "CLASS[#METHOD]",
            description = "The tests to run. The package may be omitted, and * matches any text. Default: all tests.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(names = "--exclude", paramLabel = "CLASS", description = "Exclude these classes. Repeatable.")
    private List<String> excluded = new ArrayList<>();

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(names = "--tag", paramLabel = "TAG", split = ",", description = "Run only tests with one of these tags.")
    private List<String> tags = new ArrayList<>();

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(names = "--exclude-tag", paramLabel = "TAG", split = ",", description = "Exclude tests with these tags.")
    private List<String> excludedTags = new ArrayList<>();

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(names = "--name", paramLabel = "PATTERN",
            description = "Run only tests with this name, in which * matches any text. Repeatable.")
    private List<String> patterns = new ArrayList<>();

    @ListedUnder(OptionGroup.SUBJECT)
    @Option(
            names = "--scan",
            paramLabel = "JAR",
            description = "Look for tests only in this jar or directory on the classpath. Repeatable.")
    private List<Path> scanned = new ArrayList<>();

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--out", paramLabel = "DIR",
            description = "The directory for the run's files. Default: runs/test.")
    private Path out = Path.of("runs", "test");

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--reports", paramLabel = "DIR", description = "The directory for JUnit XML. Default: --out.")
    private Path reports;

    TestCommand() {
        super(Settings.ofRun(Setting.Scope.EXISTING_TESTS));
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Run all tests", "heddle test --classpath 'target/test-classes:target/classes:lib/*'")
                .example("Search one test for ten minutes",
                        "heddle test 'CartTest#checksOut' --time 10m --classpath 'classes:lib/*'")
                .example("Search only the tests that run code which has changed since main",
                        "heddle test --since main --classpath 'classes:lib/*'")
                .common("--classpath", "Your tests, your classes and their libraries.")
                .common("--time", "How long to search. Default: 5m after each test has run.")
                .common("--since", "Search only tests that run lines changed since this commit.")
                .common("--seed", "Try other schedules. Default: 1.")
                .common("--schedule", "Replay a saved failure instead of searching.")
                .describing("--seed", "The seed for all random choices. Default: 1.")
                .describing("--executions",
                        "The maximum number of executions of a test, each in its own schedule. Default: 500, or no"
                                + " limit with --time.")
                .describing("--time",
                        "The time limit, such as 30s or 5m. Default: 5m after each test has run once, or no limit"
                                + " with --executions.")
                .describing("--jobs",
                        "The number of parallel workers. Does not affect the result. Default: all cores.")
                .describing("--begins-at",
                        "The clock's start time, such as 2028-02-29 or 2028-02-29T23:59:30Z. Default: 2026-01-01.")
                .describing("--waive",
                        "An obligation for which a pass needs no evidence. An inconclusive run names those that it"
                                + " has not met. Repeatable.")
                .describing("--fail-on-warnings",
                        "Fail on questions too, such as a thread that dies in a passing test.")
                .describing("--write-accepted", "Add this run's flaky tests to the list of accepted failures.")
                .describing("--shard",
                        "Run only the K-th of N shards, which has every N-th test class. 'heddle merge' combines"
                                + " the results.");
    }

    @Override
    public Integer call() {
        if (!settings().has(Settings.SCHEDULE)) {
            // An earlier summary must not stand for this run if its classpath is invalid.
            RunSummary.claim(out, settings().shard());
        }
        RunTask task = new RunTask.Tests(new RunTask.ByName(names, excluded, scanned),
                new TestFilter(tags, excludedTags, patterns), Objects.requireNonNullElse(reports, out));
        RunRequest request = new RunRequest(task, classPath.paths(), settings(), out);
        classPath.warnings().forEach(output()::remark);

        TerminalListener listener = new TerminalListener(output(), status(), false);
        RunResult result = new TerminalHost(environment(), request, classPath, listener)
                .run(new TerminalObserver(output(), request));

        new ResultPrinter(output()).suite(result);
        output().result(listener.withExplainingTime(SuiteJson.of(result)).put("seed", settings().seed()));
        return result.verdict().exit();
    }
}
