package dev.heddle.cli;

import dev.heddle.cli.distribution.DistributionOptions;
import dev.heddle.cli.init.ProjectBuild;
import dev.heddle.cli.init.ScenarioFile;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.report.FuzzReport;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.Tally;
import dev.heddle.report.json.Json;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.CaseResult;
import dev.heddle.runner.check.SearchJudge;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.pipeline.FuzzRun;
import dev.heddle.runner.pipeline.ScenarioFailure;
import dev.heddle.runner.pipeline.ScenarioSummary;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle fuzz}: searches for violations in random executions. */
@Command(name = "fuzz", description = "Search for violations in random executions; save, replay and minimize them.")
final class FuzzCommand extends Subcommand {
    private static final String SUMMARY = "summary.json";

    @Parameters(paramLabel = "TARGET",
            description = "A bundled target, a scenario class (with --classpath), or a source file in src/heddle.")
    private String target;

    @Mixin
    private TargetOptions configuration;

    @Mixin
    private DistributionOptions distribution;

    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the run's files (default: runs).")
    private String out = "runs";

    @Option(names = "--as-test", hidden = true, description = "Report the search as a test case.")
    private boolean asTest;

    @Option(names = "--smoke-test", hidden = true, description = "Pass if the service replies and nothing fails.")
    private boolean smokeTest;

    private TerminalListener listener;

    FuzzCommand() {
        super(Settings.ofFuzz());
    }

    @Override
    public Integer call() {
        if (ScenarioFile.isNamedBy(target)) {
            build(new ScenarioFile(Path.of(target)));
        }
        return distribution.run(settings(), classPath(), output()::remark, this::run);
    }

    /** Compiles a scenario and its module, and makes it the target. */
    private void build(ScenarioFile file) {
        if (!Files.isRegularFile(file.path())) {
            throw new UsageException("cannot read " + target + ": no such file");
        }
        ProjectBuild build = ProjectBuild.in(Path.of(""));
        status().begins("building the project");
        try {
            configuration.classPath()
                    .prepend(file.compile(build, build.build(file.module(), output()::note), output()::note));
        } catch (IOException e) {
            throw new UsageException("cannot build the project: " + e.getMessage(), e);
        }
        target = file.className();
    }

    private List<Path> classPath() {
        return configuration.classPath().paths();
    }

    private int run(Distribution processes) {
        SettingValues values =
                settings().withDefaultLimit(Settings.TIME, "60s").with(Settings.NO_MINIMIZE, !minimizes());
        Header header = configuration.header(target, values.find(Settings.SEED).orElse(environment().seed()), values);
        output().seed(header.seed(), values.has(Settings.SEED));
        RunFiles files = RunFiles.below(out, header, output()::remark);
        files.deleteFromEarlierRuns(SUMMARY);
        try (ResolvedTarget resolved = environment().open(header, configuration.classPath(), values)) {
            FuzzRun.Plan plan = new SearchSettings(values).plan(resolved, processes);
            output().heading("seed " + header.seed() + ": " + target
                    + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs())));
            resolved.source().factory().bugs().stream().filter(bug -> header.bugs().contains(bug.id()))
                    .filter(bug -> !bug.summary().isEmpty()).distinct()
                    .forEach(bug -> output().detail("seeded bug: " + bug.summary()));
            configuration.notCovered().forEach(gap -> output().wrappedRemark("not covered: " + gap));
            double secondsBefore = Launch.secondsSinceStart();
            listener = new TerminalListener(output(), status(), true);
            RunContext context = environment().context(configuration.classPath(), listener);
            FuzzResult result = new FuzzRun(context, resolved, files, plan).run(this::tell);
            result.failures().stream().map(ScenarioFailure::original).forEach(failing -> LoggerFactory
                    .getLogger(FuzzCommand.class).debug("execution {}: {}", failing.execution(), failing.signature()));
            if (plan.accepted().growing()) {
                output().remark(plan.accepted().update(result.verdicts(), Path.of(out)));
            }
            FuzzReport report = new FuzzReport(result, environment().interrupts().requested(), secondsBefore);
            SearchJudge judge = new SearchJudge(result, values.get(Settings.REGRESSIONS), values.get(Settings.KEEP));
            int exit = smokeTest && report.exit() == ExitCode.USAGE && result.failures().isEmpty()
                    ? exitOfSmokeTest(result.search().tally()) : report.exit();
            report(report, exit, judge, files);
            if (judge.keep() && !asTest) {
                result.primary().filter(ScenarioFailure::replayable)
                        .ifPresent(failing -> judge.keeping(failing).forEach(output()::remark));
            }
            if (result.failures().isEmpty()) {
                needsOfBugs(resolved).forEach(output()::remark);
            }
            return exit;
        }
    }

    /** Evaluates a run that checked too little for a pass, for example because no request used the database. */
    private int exitOfSmokeTest(Tally tally) {
        if (!tally.statistics().texts(Remark.Topic.NOT_UP).isEmpty()) {
            return ExitCode.USAGE;
        } else if (!tally.statistics().texts(Remark.Topic.SERVED).isEmpty()) {
            return ExitCode.OK;
        } else if (!tally.statistics().texts(Remark.Topic.REJECTED).isEmpty()) {
            output().remark(
                    "the service rejects or redirects the request; replace it in clientsSend before you search");
            return ExitCode.OK;
        }
        return ExitCode.USAGE;
    }

    /** Returns true if failures are minimized now. With {@code --shard}, {@code merge} minimizes them. */
    private boolean minimizes() {
        return !settings().get(Settings.NO_MINIMIZE) && !isMergedLater();
    }

    /** Returns true for a shard, unless a build evaluates that shard separately. */
    private boolean isMergedLater() {
        return settings().has(Settings.SHARD) && !asTest;
    }

    /** Returns a hint for each enabled bug that occurs only with certain options. */
    private static List<String> needsOfBugs(ResolvedTarget resolved) {
        return resolved.source().factory().bugs().stream()
                .filter(bug -> resolved.header().bugs().contains(bug.id()) && !bug.needs().isEmpty())
                .map(bug -> "the bug " + bug.id() + " needs " + String.join(" ", bug.needs()))
                .toList();
    }

    /** Prints a failure immediately, because minimizing and explaining it take a while. */
    private void tell(ScenarioFailure failing) {
        if (failing.error() != null) {
            return;
        }
        Optional.ofNullable(failing.schedule()).map(Path::getParent).ifPresent(output().layout()::addPath);
        List<String> lines = output().quiet() ? List.of(FuzzReport.outcome(failing)) : FuzzReport.lines(failing);
        output().paragraph(lines);
        listener.printed(lines.get(0));
        if (output().json() && Launch.isInBuild() && failing.violation() != null) {
            output().note(Launch.PROGRESS + failing.violation().headline());
        }
    }

    private void report(FuzzReport report, int exit, SearchJudge judge, RunFiles files) {
        FuzzResult result = report.result();
        Path search = new ScenarioSummary(result).saveIn(files);
        CaseResult asCase = asTest && !report.interrupted() ? judge.judge(search) : null;
        Json json = listener.withExplainingTime(report.json()).putIfPresent("case", asCase).put("search", search);
        files.save(SUMMARY, json + "\n");
        if (isMergedLater() && !report.interrupted()) {
            output().remark(distribution.saveShard(result, settings(), classPath(), files));
        }
        Stream.concat(Stream.of(search), report.paths()).forEach(output().layout()::addPath);
        report.lines().forEach(result.failures().isEmpty() ? output()::line : output()::detail);
        if (search != null && result.failures().isEmpty()) {
            output().detail(new ScenarioSummary(result).pointer(search));
        } else if (search != null && settings().get(Settings.KEEP_GOING)) {
            output().detail("all failures are in " + FuzzReport.text(search));
        }
        if (exit != ExitCode.OK) {
            report.errors().forEach(output()::remark);
        }
        result.primary().filter(failing -> failing.schedule() != null && failing.error() == null).ifPresent(failing -> {
            output().detail("replay it with");
            output().verbatim(failing.replayCommand());
        });
        output().result(json);
    }
}
