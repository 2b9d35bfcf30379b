package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.strategy.Profile;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.report.junit.TestReport;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.save.ShardResult;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.SuiteRun;
import dev.heddle.runner.suite.TestClasses;
import dev.heddle.runner.suite.TestDiscovery;
import dev.heddle.runner.suite.TestFilter;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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

    @Option(names = "--selected", hidden = true, description = "A file with the tests selected by a build tool.")
    private Path selected;

    @Option(names = "--without-class", hidden = true,
            description = "The name of a selected test that does not belong to a class.")
    private String withoutClass;

    private Caveats caveats;

    TestCommand() {
        super(Settings.ofRun(Setting.Scope.EXISTING_TESTS));
    }

    @Override
    public Integer call() {
        boolean replays = settings().has(Settings.SCHEDULE);
        reports = reports == null ? out : reports;
        if (replays) {
            // A replay must not overwrite the results of the run that saved its schedule.
            out = out.resolve("replay");
            reports = reports.resolve("replay");
        }
        RunFiles.requireWritable(out.toString());
        RunSummary.claim(out);
        Shard shard = settings().find(Settings.SHARD).orElse(Shard.WHOLE);
        boolean acceptsUnsupported = settings().get(Settings.ACCEPT_UNSUPPORTED);
        if (!replays) {
            RunFiles.deleteEarlier(out, shard.fileName()::equals);
        }
        List<Path> paths = classPath.paths();
        if (paths.isEmpty()) {
            throw new UsageException(
                    "missing --classpath; specify the directories and jars for the tests and their libraries");
        }
        SuiteOptions options = options(paths);
        List<TestSelection> all = replays ? List.of(SuiteOptions.subject(options.kept().get(0)))
                : selected != null ? new TestDiscovery(paths, paths).read(selected) : discover(paths);
        List<String> names = all.stream().map(TestSelection::className).toList();
        List<String> own = shard.select(names);
        RunFiles.deleteEarlier(reports, TestReport.fileNames(own)::contains);
        List<TestSelection> classes = all.stream().filter(type -> own.contains(type.className())).toList();
        if (!replays) {
            classes = new TestFilter(tags, excludedTags, patterns).apply(options.classes(), classes, output()::remark);
        }
        Reporter reporter = new Reporter();
        TerminalListener listener = new TerminalListener(output(), status(), false);
        List<TestVerdict> verdicts = new ArrayList<>(new SuiteRun(options, listener, environment().control())
                .failingOnWarnings(settings().get(Settings.FAIL_ON_WARNINGS))
                .acceptingUnsupported(acceptsUnsupported).run(classes, settings().jobs(), reporter));
        if (withoutClass != null && !replays) {
            TestVerdict rejected = TestVerdict.withoutClass(withoutClass).accepting(acceptsUnsupported);
            verdicts.add(rejected);
            reporter.known(rejected);
        }
        status().clear();
        boolean interrupted = environment().control().stopRequested();
        if (!interrupted && selected == null) {
            requireAll(classes, verdicts);
        }
        if (settings().get(Settings.WRITE_ACCEPTED)) {
            output().layout().addPath(options.known().file());
            output().news(List.of(options.known().update(verdicts, out)));
        }
        if (!interrupted && !replays) {
            save(new ShardResult(Set.copyOf(names).hashCode(), shard, verdicts));
        }
        return SuiteConclusion.print(new RunSummary(verdicts, out), output(), interrupted, shard.isShard(),
                result -> listener.withExplainingTime(result).put("seed", settings().seed())
                        .put("notCovered", caveats.notCovered()).put("races", caveats.races()));
    }

    private SuiteOptions options(List<Path> paths) {
        for (Setting<?> ofSearch : List.of(Settings.SHARD, Settings.WRITE_ACCEPTED, Settings.BEGINS_AT)) {
            if (settings().has(Settings.SCHEDULE) && settings().has(ofSearch)) {
                throw new UsageException(
                        ofSearch.option() + " has no effect on a schedule; remove the option, or edit the schedule");
            }
        }
        return SuiteOptions.of(TestClasses.on(paths), settings(), out, this::replayCommand);
    }

    private void save(ShardResult results) {
        try {
            results.write(out);
        } catch (IOException e) {
            String message = "cannot write the results to " + out + ": " + FileErrors.words(e);
            if (results.verdicts().stream().noneMatch(TestVerdict::isFailure)) {
                throw new UsageException(message, e);
            }
            // The run fails anyway, so only warn: the JSON and the exit code must still report the test failures.
            output().remark(message);
        }
    }

    private List<TestSelection> discover(List<Path> paths) {
        classPath.warnings().forEach(output()::remark);
        status().begins("looking for tests");
        try {
            TargetClassPath.requireUsable(scanned, "--scan");
        } catch (LoadingException e) {
            throw new UsageException(e.getMessage(), e);
        }
        List<TestSelection> found = new TestDiscovery(paths, scanned.isEmpty() ? paths : scanned).find(names, excluded);
        if (found.isEmpty()) {
            throw new UsageException("no tests were found" + (names.isEmpty() ? "" : " in " + String.join(", ", names))
                    + "; compile them, and put them on the classpath with their framework");
        }
        return found;
    }

    private String replayCommand(Path file) {
        List<String> arguments = new ArrayList<>(List.of("test", "--schedule", file.toString()));
        arguments.addAll(classPath.shortArguments(out));
        return Launch.replayCommand(file.toString(), arguments);
    }

    /** Prints each verdict, and writes the XML report for each class. */
    private final class Reporter implements SuiteRun.Verdicts {
        @Override
        public void atEnd(Caveats known) {
            caveats = known;
        }
        @Override
        public void known(TestVerdict verdict) {
            verdict.addTo(output().layout());
            Stream.of(verdict.news(), verdict.warningLines()).filter(lines -> !lines.isEmpty()).forEach(output()::news);
            Long first = verdict.executions().firstFailed();
            if (verdict.isFailure() && first != null && first > 0) {
                Profile profile = new NumberedExecution(settings().seed(), first).profile(0);
                output().line("  search profile: " + profile.forTest());
            }
        }

        @Override
        public void ofClass(String className, List<TestVerdict> verdicts) {
            try {
                RunSummary.writeXml(verdicts, reports);
            } catch (IOException e) {
                output().remark("cannot write the XML report for " + className + ": " + FileErrors.words(e));
            }
        }
    }

    /**
     * Rejects a test name that is not found in any class, because a run that ignored it would seem to have checked it.
     */
    private static void requireAll(List<TestSelection> classes, List<TestVerdict> verdicts) {
        for (String test : classes.stream().flatMap(selection -> selection.tests().stream()).toList()) {
            if (verdicts.stream().map(TestVerdict::test).noneMatch(name -> name.equals(TestProgress.FIXTURE)
                    || name.equals(test) || TestSelection.method(name).equals(test))) {
                throw new UsageException("cannot find test '" + test + "' in " + classes.stream()
                        .filter(selection -> selection.tests().contains(test)).findFirst().orElseThrow().className()
                        + "; run the class without #METHOD and with --json to see the names of its tests");
            }
        }
    }
}
