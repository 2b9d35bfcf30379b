package dev.heddle.cli;

import dev.heddle.cli.distribution.PartFile;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.suite.SuiteReports;
import dev.heddle.runner.suite.SuiteResults;
import dev.heddle.runner.suite.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code heddle merge}: combines the results of {@code fuzz --share}. Runs {@code fuzz} on the failing executions only,
 * which gives the result of a single-machine run. For {@code test}, it sums up the verdicts of parts and modules.
 *
 * <p>The results are not trusted: the class path and all other files come from the command line only.
 */
@Command(name = "merge", description = "Combine the results of 'fuzz --share' or 'test' into one report.")
final class MergeCommand extends Subcommand {
    @Parameters(paramLabel = "FOLDER", arity = "1..*", description = "Folders with the results of all parts.")
    private List<Path> folders;

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--config", paramLabel = "FILE", description = "The file that 'fuzz' was given with --config.")
    private Path config;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the result's files (default: runs).")
    private String out = "runs";

    @Option(names = "--partial", hidden = true,
            description = "Judge the modules of one shard, without the other shards.")
    private boolean partial;

    MergeCommand() {
        super(List.of(Settings.ACCEPT, Settings.ACCEPT_UNSUPPORTED));
    }

    @Override
    public Integer call() {
        SuiteReports.deleteSummary(Path.of(out));
        List<Path> files = files(PartFile::isName);
        List<Path> ofTests = files(SuiteResults::isName);
        if (!files.isEmpty() && !ofTests.isEmpty()) {
            throw new UsageException("the folders have results of both 'fuzz' (" + files.get(0) + ") and 'test' ("
                    + ofTests.get(0) + "); merge each kind by itself");
        } else if (!ofTests.isEmpty()) {
            return mergeTests(ofTests);
        } else if (files.isEmpty()) {
            throw new UsageException("there is no result of 'fuzz --share' or 'test' in " + folders.get(0)
                    + "; give the folders that were passed to --out, or target/heddle/test of each module");
        }
        List<String> arguments = new ArrayList<>(List.of("fuzz"));
        arguments.addAll(PartFile.read(files.get(0)).arguments());
        arguments.addAll(classPath.arguments());
        Stream.ofNullable(config).forEach(file -> arguments.add("--config=" + file));
        settings().find(Settings.ACCEPT).ifPresent(file -> arguments.add("--accept=" + file));
        arguments.add("--out=" + out);
        files.forEach(file -> arguments.add("--merged=" + file));
        return CommandTree.execute(environment(), output(), arguments.toArray(String[]::new));
    }

    private int mergeTests(List<Path> files) {
        List<TestVerdict> verdicts = SuiteResults.merge(files, !partial).stream()
                .map(verdict -> verdict.accepting(settings().get(Settings.ACCEPT_UNSUPPORTED))).toList();
        verdicts.stream().map(TestVerdict::news).filter(lines -> !lines.isEmpty()).forEach(output()::paragraph);
        SuiteReports.neglect(verdicts).ifPresent(output()::remark);
        return SuiteConclusion.print(new SuiteReports(verdicts, Path.of(out)), output(), false, partial,
                result -> result);
    }

    private List<Path> files(Predicate<Path> isResult) {
        return folders.stream().flatMap(folder -> files(folder, isResult).stream()).distinct().toList();
    }

    private static List<Path> files(Path folder, Predicate<Path> isResult) {
        try (Stream<Path> all = Files.walk(folder)) {
            List<Path> files = all.sorted().toList();
            // With --out among the results, a link would redirect what is written.
            files.stream().filter(file -> !file.equals(folder) && Files.isSymbolicLink(file)).findFirst()
                    .ifPresent(link -> {
                        throw new UsageException(
                                link + " is a symbolic link, which no result of Heddle contains; remove it");
                    });
            return files.stream().filter(isResult).toList();
        } catch (IOException e) {
            throw new UsageException("cannot read " + folder + ": " + FileErrors.words(e), e);
        }
    }
}
