package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.report.FuzzReport;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.SuiteJson;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.MergedSearch;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchSetup;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.SharedCauses;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code heddle merge}: adds up the results of shards and modules, and judges the sums.
 *
 * <p>The results may come from a stranger's CI job, so they are only data. No class is loaded, nothing is run, and the
 * files that a result names are linked to but never opened.
 */
@Command(name = "merge", description = {
    "Combine the results of shards or modules into one report.",
    "Runs no code, and so needs no classpath."})
final class MergeCommand extends Subcommand {
    @Parameters(paramLabel = "DIRECTORY", arity = "1..*", description = "Directories with the results of all shards.")
    private List<Path> directories;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the result files. Default: runs.")
    private Path out = Path.of("runs");

    /** The sum for one scenario, for the regression schedules, or for all existing tests. */
    private record Sum(Verdict verdict, Json json) {}

    MergeCommand() {
        super(List.of(Settings.ACCEPT_UNSUPPORTED, Settings.FAIL_ON_WARNINGS));
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Combine the --out directories of 'fuzz --shard' or 'test --shard'",
                        "heddle merge shard-1 shard-2 --out results")
                .common("--out", "The directory for the combined report. Default: runs.")
                .common("--json", "Print the result as one JSON object.");
    }

    @Override
    public Integer call() {
        RunSummary.deleteEarlier(out);
        List<Path> files =
                directories.stream().flatMap(directory -> resultFiles(directory).stream()).distinct().toList();
        List<RunResult> results = new ArrayList<>();
        List<Path> unfinished = new ArrayList<>();
        for (Path file : files) {
            RunResult result = ResultFile.read(file);
            results.add(result);
            if (sharesFailureFiles(file, result, files)) {
                output().remark(file + " is in one directory with another shard, which may have overwritten its"
                        + " schedules and pages; download each shard into a directory of its own");
            }
            if (result.isError()) {
                output().remark(result.verdict().reason() + "; delete " + file + ", and run that shard again");
                unfinished.add(file);
            }
        }
        List<Sum> sums = new ArrayList<>();
        MergedSearch.byScenario(results).forEach(shards -> sums.add(search(shards)));
        tests(new MergedTests(results)).ifPresent(sums::add);
        failedRegressions(results).ifPresent(sums::add);
        // As with a missing shard, a failure in another one still decides.
        if (!unfinished.isEmpty() && sums.stream().allMatch(sum -> sum.verdict.passed())) {
            Verdict verdict =
                    Verdict.inconclusive(Quantity.of(unfinished.size(), "shard") + " did not finish; see above");
            output().remark(verdict.reason());
            sums.add(new Sum(verdict, JsonParts.result(verdict.exit(), verdict.reason())));
        }
        if (sums.isEmpty()) {
            throw new UsageException("found no results from 'fuzz --shard' or 'test' in " + directories.get(0)
                    + "; specify the directories that were passed to --out, or target/heddle/test of each module");
        }

        Verdict worst = Verdict.worstOf(sums.stream().map(Sum::verdict).toList());
        if (sums.size() == 1) {
            output().result(sums.get(0).json);
        } else {
            long passed = sums.stream().filter(sum -> sum.verdict.passed()).count();
            String message = passed + " of the " + sums.size() + " results above passed";
            output().line(message);
            output().result(
                    JsonParts.result(worst.exit(), message).put("results", sums.stream().map(Sum::json).toList()));
        }
        return worst.exit();
    }

    private static boolean sharesFailureFiles(Path file, RunResult result, List<Path> all) {
        long inDirectory = all.stream().filter(other -> Objects.equals(other.getParent(), file.getParent())).count();
        boolean hasFailure = result.search().flatMap(SearchSummary::primary).isPresent();
        return inDirectory > 1 && hasFailure;
    }

    private Sum search(MergedSearch shards) {
        RunResult result = shards.conclude(out, output()::remark);
        SearchSummary search = result.search().orElseThrow();
        SearchSetup.Subject subject = search.setup().subject();
        ResultPrinter printer = new ResultPrinter(output());
        output().line(subject.heading());
        for (FailureSummary failure : search.distinctFailures()) {
            Optional<String> headline = printer.found(failure);
            output().detail("");
            failure.explanation().stream().filter(line -> !headline.equals(Optional.of(line)))
                    .forEach(output()::detail);
            output().detail("");
        }
        printer.search(new FuzzReport(search, false), failure -> replayCommand(failure, subject));
        Json json = FuzzReport.json(result, subject);
        printer.saveBesidePage(search, json);
        return new Sum(result.verdict(), json);
    }

    /** Returns a new command, because the shard's own has the paths of its machine. */
    private String replayCommand(FailureSummary failure, SearchSetup.Subject subject) {
        boolean bundled = environment().catalog().names().contains(subject.target());
        return Launch.commandLine(List.of("replay", failure.bestSchedule().orElseThrow().toString()))
                + (bundled ? "" : " --classpath YOUR_CLASSPATH");
    }

    private Optional<Sum> tests(MergedTests modules) {
        if (modules.results().isEmpty()) {
            return Optional.empty();
        }
        RunSummary.claim(out);
        RunResult result = modules.conclude(settings().testPolicy(TestPolicy.ON_COMMAND_LINE), out, output()::remark);
        List<TestVerdict> verdicts = result.suite().orElseThrow().verdicts();
        ResultPrinter printer = new ResultPrinter(output());
        SharedCauses causes = new SharedCauses();
        verdicts.forEach(verdict -> printer.test(verdict, causes));
        causes.repetitions().forEach(output()::line);
        result.suite().orElseThrow().caveats().bounds().forEach(bound -> output().remark("bounds: " + bound));
        printer.suite(result);
        return Optional.of(new Sum(result.verdict(), SuiteJson.of(result)));
    }

    /** Reports each schedule once, although every shard has replayed it. */
    private Optional<Sum> failedRegressions(List<RunResult> results) {
        Map<String, TestCase> failed = new TreeMap<>();
        results.stream().flatMap(result -> result.replays().stream()).filter(one -> !one.result().verdict().passed())
                .forEach(one -> failed.putIfAbsent(one.headline(), one));
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        failed.values().forEach(new ResultPrinter(output())::testCase);
        output().line(Quantity.of(failed.size(), "regression schedule") + " did not pass; see above."
                + " After such a failure, a shard searches only with --keep-going");
        Verdict verdict = RunResult.ofCases(Shard.WHOLE, List.copyOf(failed.values()), Optional.empty()).verdict();
        return Optional.of(new Sum(verdict, JsonParts.result(verdict.exit(), verdict.reason())
                .put("regressions", failed.values().stream().map(JsonParts::replay).toList())));
    }

    private static List<Path> resultFiles(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.sorted().toList();
            // If --out is inside the results directory, a symbolic link could redirect the output.
            files.stream().filter(Files::isSymbolicLink).findFirst()
                    .ifPresent(link -> {
                        throw new UsageException(
                                link + " is a symbolic link, which is not allowed in Heddle results; replace it");
                    });
            return files.stream().filter(file -> Shard.isFileName(String.valueOf(file.getFileName()))).toList();
        } catch (IOException e) {
            throw new UsageException("cannot read " + directory + ": " + FileErrors.words(e), e);
        }
    }
}
