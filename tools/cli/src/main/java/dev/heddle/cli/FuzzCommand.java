package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.JoinOptions;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.report.FuzzReport;
import dev.heddle.extensions.init.ProjectBuild;
import dev.heddle.extensions.init.ScenarioFile;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchSetup;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.CheckpointFiles;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle fuzz}: replays a scenario's regression schedules, and searches for violations. */
@Command(name = "fuzz", description = {
    "Search a scenario for violations, and explain them.",
    "Exits with 10 if it finds one, and with 0 if the scenario passes."})
final class FuzzCommand extends Subcommand {
    @Parameters(paramLabel = "TARGET",
            description = "A scenario's class, its file in src/heddle, or a name from 'list'.")
    private String target;

    @Mixin
    private TargetOptions configuration;

    @Mixin
    private JoinOptions join;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the run's files. Default: runs.")
    private String out;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--resume", paramLabel = "DIR",
            description = "Continue the search in this directory, or start it there. Repeat its other options; --time"
                    + " and --executions limit the whole search, and may be raised.")
    private String resumed;

    FuzzCommand() {
        super(Settings.ofFuzz());
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Find a seeded bug in the bundled Raft", "heddle fuzz raft --bug raft-45 --seed 1")
                .example("Search the scenario that 'heddle init' wrote, for five minutes",
                        "heddle fuzz src/heddle/shop/MainScenario.java --time 5m")
                .example("Search a compiled scenario all night; after a stop, this also continues",
                        "heddle fuzz shop.Shop --classpath 'lib/*' --keep-going --time 8h --resume out")
                .common("--classpath", "The scenario's classes and libraries.")
                .common("--time", "How long to search. Default: one to ten minutes.")
                .common("--seed", "Repeat an earlier search. Default: a new seed.")
                .common("--faults", "The faults to inject, such as crash,partition.")
                .common("--skip-property", "Do not check this property.")
                .common("--keep", "Copy a failure to src/test/heddle, as a test.")
                .describing("--seed", "The seed for all random choices. Default: a new seed, which is printed.")
                .describing("--executions",
                        "The maximum number of executions. Without --time, the result then depends only on the seed"
                                + " and the code. Default: no limit.")
                .describing("--time",
                        "The time limit, such as 30s or 5m. Default: no limit with --executions. Otherwise a"
                                + " minute, and up to 10m if a pass needs more evidence.")
                .describing("--jobs",
                        "The number of parallel workers. Does not affect the result. Default: all cores.")
                .describing("--shard",
                        "Run only the K-th of N shards, which has every N-th execution. Needs --seed. 'heddle"
                                + " merge' combines the results.");
    }

    @Override
    public Integer call() {
        if (ScenarioFile.isNamedBy(target)) {
            build(new ScenarioFile(Path.of(target)));
        }
        RunTask task = new RunTask.Fuzz(configuration.subject(target), RunTask.Regressions.REPLAY,
                resumed == null ? RunTask.Directory.NEW : RunTask.Directory.RESUMED, join.peers(settings()));
        Path directory = directory();
        SettingValues values = SearchSettings.interactive(settings(), savedSeed().orElseGet(environment()::seed));
        SearchSetup.Subject subject = SearchSetup.Subject.of(configuration.header(target, values.seed(), values));
        output().seed(values.seed(), settings().has(Settings.SEED));
        RunRequest request = new RunRequest(task, configuration.classPath().paths(), values, directory);

        TerminalListener listener = new TerminalListener(output(), status(), true);
        SearchObserver observer = new SearchObserver(request, listener);
        RunResult result = new TerminalHost(environment(), request, configuration.classPath(), listener).run(observer);

        listener.printHeldLines();
        print(result, listener.withExplainingTime(FuzzReport.json(result, subject)));
        observer.closingRemarks.forEach(output()::remark);
        return result.verdict().exit();
    }

    private Path directory() {
        if (resumed == null) {
            return RunFiles.requireWritable(out == null ? "runs" : out);
        }
        if (out != null) {
            throw new UsageException(
                    "--resume and --out cannot be combined, as --resume names the directory; remove --out");
        }
        return RunFiles.requireWritable("--resume", resumed);
    }

    /** Returns the seed of the search that is resumed. */
    private Optional<Long> savedSeed() {
        return Optional.ofNullable(resumed).map(Path::of).flatMap(CheckpointFiles::seedIn);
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

    private void print(RunResult result, Json json) {
        ResultPrinter printer = new ResultPrinter(output());
        result.search().ifPresent(search -> {
            search.failures().stream().map(FailureSummary::found).forEach(found -> LoggerFactory
                    .getLogger(FuzzCommand.class).debug("execution {}: {}", found.execution(), found.signature()));
            printer.saveBesidePage(search, json);
            printer.search(new FuzzReport(search, result.isInterrupted()), failure -> failure.explained().replay());
        });
        // The last line must not be the "no violation" of a search that followed a failing schedule.
        long failed = result.replays().stream().filter(one -> !one.result().verdict().passed()).count();
        if (failed > 0) {
            String hint = result.search().isEmpty() ? "; to search anyway, add --keep-going" : "";
            output().line(Quantity.of(failed, "regression schedule") + " did not pass; see above" + hint);
        }
        output().result(json);
    }

    /** Prints each failure immediately, because minimizing and explaining it take a while. */
    private final class SearchObserver extends TerminalObserver {
        private final TerminalListener listener;
        private final List<String> closingRemarks = new ArrayList<>();

        SearchObserver(RunRequest request, TerminalListener listener) {
            super(output(), request);
            this.listener = listener;
        }

        @Override
        public void searchStarted(ResolvedTarget resolved) {
            output().heading(SearchSetup.Subject.of(resolved.header()).heading());
            List<TargetFactory.Bug> enabled = resolved.source().factory().bugs().stream()
                    .filter(bug -> resolved.header().bugs().contains(bug.id())).distinct().toList();
            for (TargetFactory.Bug bug : enabled) {
                if (!bug.summary().isEmpty()) {
                    output().detail("seeded bug: " + bug.summary());
                }
                if (!bug.needs().isEmpty()) {
                    closingRemarks.add("the bug " + bug.id() + " needs " + String.join(" ", bug.needs()));
                }
            }
            configuration.notCovered().forEach(gap -> output().wrappedRemark("not covered: " + gap));
        }

        @Override
        public void found(FailureSummary failure) {
            // The hints about seeded bugs only explain why nothing was found.
            closingRemarks.clear();
            listener.found(new ResultPrinter(output()).linesOf(failure));
        }

        @Override
        public void kept(String message) {
            closingRemarks.add(message);
        }
    }
}
