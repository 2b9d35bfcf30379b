package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.SuiteJson;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.suite.TestFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle test}: runs existing tests under many schedules. */
@Command(name = "test", description = "Run your existing tests in many schedules, and explain those that are flaky.")
final class TestCommand extends Subcommand {
    @Parameters(
            paramLabel = "CLASS[#METHOD]",
            description = "The tests to run (default: all). The package may be omitted, and * matches any text.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--exclude", paramLabel = "CLASS", description = "Exclude these classes; repeatable.")
    private List<String> excluded = new ArrayList<>();

    @Option(names = "--tag", paramLabel = "TAG", split = ",", description = "Run only tests with one of these tags.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--exclude-tag", paramLabel = "TAG", split = ",", description = "Exclude tests with these tags.")
    private List<String> excludedTags = new ArrayList<>();

    @Option(names = "--name", paramLabel = "PATTERN",
            description = "Run only tests with this name, in which * matches any text; repeatable.")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--scan",
            paramLabel = "JAR",
            description = "Look for tests only in this jar or directory on the classpath; repeatable.")
    private List<Path> scanned = new ArrayList<>();

    @Option(names = "--out", paramLabel = "DIR",
            description = "The directory for the run's files (default: runs/test).")
    private Path out = Path.of("runs", "test");

    @Option(names = "--reports", paramLabel = "DIR", description = "The directory for JUnit XML (default: --out).")
    private Path reports;

    TestCommand() {
        super(Settings.ofRun(Setting.Scope.EXISTING_TESTS));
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
