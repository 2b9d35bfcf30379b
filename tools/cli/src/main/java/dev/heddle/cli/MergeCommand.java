package dev.heddle.cli;

import dev.heddle.cli.distribution.CommandSettings;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.MergedResults;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.save.ShardResult;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code heddle merge}: combines the results of {@code fuzz --shard}. Runs {@code fuzz} on the failing executions only,
 * which gives the same result as a single-machine run. For {@code test}, it aggregates the verdicts of shards and
 * modules.
 *
 * <p>The results are not trusted: the classpath and all other files come from the command line only.
 */
@Command(name = "merge", description = "Combine the results of 'fuzz --shard' or 'test' into one report.")
final class MergeCommand extends Subcommand {
    @Parameters(paramLabel = "DIRECTORY", arity = "1..*", description = "Directories with the results of all shards.")
    private List<Path> directories;

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--config", paramLabel = "FILE", description = "The file that was passed to 'fuzz' with --config.")
    private Path config;

    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the result files (default: runs).")
    private String out = "runs";

    @Option(names = "--partial", hidden = true,
            description = "Merge the module results for a single shard.")
    private boolean partial;

    MergeCommand() {
        super(List.of(Settings.ACCEPT, Settings.ACCEPT_UNSUPPORTED, Settings.FAIL_ON_WARNINGS));
    }

    @Override
    public Integer call() {
        RunSummary.claim(Path.of(out));
        List<Path> files =
                directories.stream().flatMap(directory -> resultFiles(directory).stream()).distinct().toList();
        if (files.isEmpty()) {
            throw new UsageException("found no results from 'fuzz --shard' or 'test' in " + directories.get(0)
                    + "; specify the directories that were passed to --out, or target/heddle/test of each module");
        }
        MergedResults merged = MergedResults.read(files);
        ShardResult.Search search = merged.results().get(0).search();
        return search == null ? summarize(partial ? merged : merged.requireAllShards()) : rerun(search, files);
    }

    private int rerun(ShardResult.Search search, List<Path> files) {
        if (!CommandSettings.areRecorded(search.arguments())) {
            throw ShardResult.damaged(files.get(0), null);
        }
        List<String> arguments = new ArrayList<>(List.of("fuzz"));
        arguments.addAll(search.arguments());
        arguments.addAll(classPath.arguments());
        Stream.ofNullable(config).forEach(file -> arguments.add("--config=" + file));
        settings().find(Settings.ACCEPT).ifPresent(file -> arguments.add("--accept=" + file));
        arguments.add("--out=" + out);
        files.forEach(file -> arguments.add("--merged=" + file));
        return CommandTree.execute(environment(), output(), arguments.toArray(String[]::new));
    }

    private int summarize(MergedResults merged) {
        List<TestVerdict> verdicts = merged.verdicts().stream()
                .map(verdict -> verdict.failingOnWarnings(settings().get(Settings.FAIL_ON_WARNINGS)))
                .map(verdict -> verdict.accepting(settings().get(Settings.ACCEPT_UNSUPPORTED))).toList();
        verdicts.forEach(verdict -> verdict.addTo(output().layout()));
        verdicts.stream().flatMap(verdict -> Stream.of(verdict.news(), verdict.warningLines()))
                .filter(lines -> !lines.isEmpty()).forEach(output()::paragraph);
        RunSummary.neglect(verdicts).ifPresent(output()::remark);
        return SuiteConclusion.print(new RunSummary(verdicts, Path.of(out)), output(), false, partial,
                result -> result);
    }

    private static List<Path> resultFiles(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.sorted().toList();
            // If --out is inside the results directory, a symbolic link could redirect the output.
            files.stream().filter(file -> !file.equals(directory) && Files.isSymbolicLink(file)).findFirst()
                    .ifPresent(link -> {
                        throw new UsageException(
                                link + " is a symbolic link, which is not allowed in Heddle results; remove it");
                    });
            return files.stream().filter(file -> ShardResult.isName(String.valueOf(file.getFileName()))).toList();
        } catch (IOException e) {
            throw new UsageException("cannot read " + directory + ": " + FileErrors.words(e), e);
        }
    }
}
