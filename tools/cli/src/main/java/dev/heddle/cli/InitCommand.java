package dev.heddle.cli;

import dev.heddle.cli.init.FirstScenario;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.WholeFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code heddle init}: writes a first scenario, and prints the commands that run it. */
@Command(name = "init",
        description = "Generate a starter scenario for the main method of the project in this directory.")
final class InitCommand extends Subcommand {
    @Parameters(paramLabel = "MAIN", arity = "0..1", description = "The main class, if the project has several.")
    private String main;

    @Override
    public Integer call() {
        FirstScenario scenario;
        try {
            scenario = FirstScenario.of(Path.of(""), main);
        } catch (IOException | UncheckedIOException e) {
            throw new UsageException("cannot read the project: " + e, e);
        }
        scenario.files().forEach(this::writeIfAbsent);
        output().detail("build the application, compile the scenario, and search for a minute:");
        scenario.commands().forEach(command -> output().verbatim("  " + command));
        output().detail("this checks the application's startup, background work, and restart after a crash");
        output().detail("to check requests too, follow the comments in the scenario, and repeat the last two commands");
        output().result(JsonParts.result("initialized", ExitCode.OK, null)
                .put("files", scenario.files().keySet().stream().map(Path::toString).toList())
                .put("commands", scenario.commands()));
        return ExitCode.OK;
    }

    private void writeIfAbsent(Path file, String text) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            output().detail("kept " + file + ", which already exists");
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            WholeFile.write(file, text);
        } catch (IOException e) {
            throw new UsageException("cannot write to " + file + ": " + FileErrors.to(file, e), e);
        }
        output().detail("wrote " + file);
    }
}
