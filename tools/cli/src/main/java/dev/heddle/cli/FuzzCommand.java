package dev.heddle.cli;

import dev.heddle.cli.distribution.DistributionOptions;
import dev.heddle.cli.option.DurationOption;
import dev.heddle.cli.option.JobsOption;
import dev.heddle.cli.option.SearchOptions;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.report.FuzzReport;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.schedule.Header;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.report.json.Json;
import dev.heddle.runner.Distribution;
import dev.heddle.runner.FuzzResult;
import dev.heddle.runner.FuzzRun;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunFiles;
import dev.heddle.runner.SavedFind;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.check.CaseResult;
import dev.heddle.runner.check.SearchJudge;
import dev.heddle.runner.overview.CampaignFile;
import dev.heddle.runner.process.Launch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle fuzz}: searches for violations in random executions. */
@Command(name = "fuzz", description = "Search for violations in random executions; save, replay and minimize them.")
final class FuzzCommand extends Subcommand {
    private static final String SUMMARY = "summary.json";

    @Parameters(paramLabel = "TARGET", description = "A bundled target, or with --classpath a scenario's class name.")
    private String target;

    @Mixin
    private TargetOptions configuration;

    @Mixin
    private SearchOptions search;

    @Option(
            names = "--executions",
            paramLabel = "N",
            description = "The maximum number of executions (default: no limit).")
    private Long executions;

    @Option(
            names = "--time",
            paramLabel = "DUR",
            description = "The time limit: 30s, 5m (default: 60s, or no limit if --executions is given).")
    private String time;

    @Mixin
    private JobsOption jobs;

    @Option(names = "--keep-going", description = "Continue after a violation, and keep one find of each kind.")
    private boolean keepGoing;

    @Option(
            names = "--accept",
            paramLabel = "FILE",
            description = "A file with the causes of known finds, one on each line. The search only counts them.")
    private File accept;

    @Mixin
    private DistributionOptions distribution;

    @Option(names = "--no-minimize", description = "Do not minimize finds.")
    private boolean noMinimize;

    @Option(names = "--explore", description = "Search at length for a shorter schedule, as 'minimize' does.")
    private boolean explore;

    @Option(
            names = "--minimize-time",
            paramLabel = "DUR",
            description = "The time limit for minimizing each find: 30s, 5m (default: no limit).")
    private String minimizeTime;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the run's files (default: runs).")
    private String out = "runs";

    @Option(names = "--as-test", hidden = true, description = "Judge the search as a test case with this corpus.")
    private Path corpus;

    @Option(names = "--as-test-keep", hidden = true, description = "Copy the find of a test case into its corpus.")
    private boolean keep;

    @Override
    public Integer call() {
        return distribution.run(classPath(), output()::remark, this::run);
    }

    private List<Path> classPath() {
        return configuration.classPath().paths();
    }

    private int run(Distribution processes) {
        Header header = search.checks().in(configuration.header(target, search.seed(environment().seed())));
        output().seed(header.seed(), search.seedGiven());
        TerminalListener listener = new TerminalListener(output(), status(), this::tell);
        RunFiles files = RunFiles.below(out, header, listener::note);
        files.deleteFromEarlierRuns(SUMMARY);
        try (ResolvedTarget resolved = environment().open(header, configuration)) {
            CampaignOptions options = options(resolved);
            MinimizerOptions limits = new MinimizerOptions(options.jobs(),
                    explore ? MinimizerOptions.LONG_REPLAYS : MinimizerOptions.QUICK_REPLAYS,
                    DurationOption.nanos("--minimize-time", minimizeTime));
            output().heading("seed " + header.seed() + ": " + target
                    + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs())));
            configuration.notCovered().forEach(gap -> output().remark("not covered: " + gap));
            FuzzRun.Plan plan =
                    new FuzzRun.Plan(options, minimizes() ? limits : null, processes, accepted());
            double secondsBefore = Launch.secondsSinceStart();
            RunContext context = new RunContext(listener, environment().control(), verifier());
            FuzzResult result = new FuzzRun(context, resolved, files, plan).run();
            FuzzReport report = new FuzzReport(result, environment().interrupts().requested(), secondsBefore);
            Path campaign = new CampaignFile(result).saveIn(files);
            int exit = report(report, json(report, resolved, campaign), files, campaign);
            if (result.finds().isEmpty()) {
                needsOfBugs(resolved).forEach(output()::remark);
            }
            return exit;
        }
    }

    /** Returns true if finds are minimized now. With {@code --share}, {@code merge} minimizes them. */
    private boolean minimizes() {
        return !noMinimize && !distribution.isPart();
    }

    private Set<String> accepted() {
        try {
            return accept == null
                    ? Set.of()
                    : Files.readAllLines(accept.toPath()).stream().map(String::strip).collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UsageException("--accept: cannot read " + accept + ": " + FileErrors.words(e), e);
        }
    }

    private Verifier verifier() {
        return environment().verifier(configuration.classPath(), output());
    }

    private CampaignOptions options(ResolvedTarget resolved) {
        Header header = resolved.header();
        return new CampaignOptions(
                header,
                Set.copyOf(resolved.invariants()),
                search.runOptions(header, resolved.target()),
                search.strategy(header.timing()),
                search.settings(resolved.target(), header),
                executions == null ? Long.MAX_VALUE : UsageException.requirePositive("--executions", executions),
                DurationOption.nanos("--time", time == null && executions == null ? "60s" : time),
                jobs.count(),
                keepGoing);
    }

    /** Returns a hint for each enabled bug that occurs only with certain options. */
    private static List<String> needsOfBugs(ResolvedTarget resolved) {
        return resolved.source().factory().bugs().stream()
                .filter(bug -> resolved.header().bugs().contains(bug.id()) && !bug.needs().isEmpty())
                .map(bug -> "the bug " + bug.id() + " needs " + String.join(" ", bug.needs()))
                .toList();
    }

    /** Prints a find at once, with the command that replays it: minimizing takes a while. */
    private void tell(SavedFind find) {
        if (!output().quiet() && find.error() == null) {
            FuzzReport.lines(find).forEach(output()::line);
            if (output().json() && Launch.isInBuild() && find.violation() != null) {
                output().note(Launch.PROGRESS + find.violation().headline());
            }
            if (find.replayable() && minimizes()) {
                output().line("  replay it with " + verifier().command(find.schedule()));
            }
        }
    }

    private Json json(FuzzReport report, ResolvedTarget resolved, Path campaign) {
        if (corpus == null || report.interrupted()) {
            return report.json();
        }
        CaseResult judged =
                new SearchJudge(corpus, keep, verifier()::command).judge(report.result(), resolved, campaign);
        return report.json().put("case", JsonParts.testCase(judged));
    }

    private int report(FuzzReport report, Json json, RunFiles files, Path campaign) {
        FuzzResult result = report.result();
        json.put("campaign", campaign);
        files.save(SUMMARY, json + "\n");
        if (distribution.isPart() && !report.interrupted()) {
            output().remark(distribution.savePart(result, classPath(), files));
        }
        (output().quiet() ? report.essentials() : report.lines(output().verbose())).forEach(output()::line);
        if (campaign != null && result.finds().isEmpty()) {
            output().detail(new CampaignFile(result).pointer(campaign));
        } else if (campaign != null && keepGoing) {
            output().detail("all finds are in " + FuzzReport.text(campaign));
        }
        report.errors().forEach(output()::remark);
        result.primary().filter(find -> find.schedule() != null && find.error() == null).ifPresent(find -> {
            output().detail("replay it with");
            output().line(verifier().command(find.shortest()));
        });
        output().result(json);
        return report.exit();
    }
}
