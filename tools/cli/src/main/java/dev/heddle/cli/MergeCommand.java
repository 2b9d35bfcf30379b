package dev.heddle.cli;

import dev.heddle.cli.distribution.PartFile;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code heddle merge}: combines the results of {@code fuzz --share}. Runs {@code fuzz} on the failing executions only,
 * which gives the result of a single-machine run.
 */
@Command(name = "merge", description = "Combine the results of 'fuzz --share' into one report.")
final class MergeCommand extends Subcommand {
    @Parameters(paramLabel = "FOLDER", arity = "1..*", description = "Folders with the results of all parts.")
    private List<Path> folders;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the result's files (default: runs).")
    private String out = "runs";

    @Override
    public Integer call() {
        List<Path> files = folders.stream().flatMap(folder -> files(folder).stream()).toList();
        if (files.isEmpty()) {
            throw new UsageException("there is no result of 'fuzz --share' in " + folders.get(0)
                    + "; give the folders that were passed to --out");
        }
        List<String> arguments = new ArrayList<>(List.of("fuzz"));
        arguments.addAll(PartFile.read(files.get(0)).arguments());
        arguments.addAll(List.of("--out", out));
        files.forEach(file -> arguments.addAll(List.of("--merged", file.toString())));
        return CommandTree.execute(environment(), output(), arguments.toArray(String[]::new));
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(PartFile::isName).sorted().toList();
        } catch (IOException e) {
            throw new UsageException("cannot read " + folder + ": " + FileErrors.words(e), e);
        }
    }
}
