package dev.heddle.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine;

/** The root command. */
@Command(
        name = "heddle",
        description = "Deterministic simulation testing of Akka and Pekko actor systems.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Versions.class,
        sortOptions = false,
        usageHelpWidth = 100,
        showDefaultValues = false)
final class CommandTree implements Runnable {
    @Spec
    private CommandSpec spec;

    /** Returns the root command with all subcommands. */
    static CommandLine of(Environment environment, Output output, ErrorReporter failures) {
        return new CommandLine(new CommandTree())
                .addSubcommand(new FuzzCommand(environment, output))
                .addSubcommand(new MergeCommand(environment, output, failures))
                .addSubcommand(new ReplayCommand(environment, output, failures))
                .addSubcommand(new MinimizeCommand(environment, output))
                .addSubcommand(new DebugCommand(environment, output))
                .addSubcommand(new ReportCommand(environment, output))
                .addSubcommand(new ExportCommand(environment, output))
                .addSubcommand(new AuditCommand(environment, output))
                .addSubcommand(new ListCommand(environment, output))
                .addSubcommand("completion", new AutoComplete.GenerateCompletion())
                .setOut(new PrintWriter(environment.out(), true))
                .setErr(new PrintWriter(environment.err(), true))
                .setUnmatchedOptionsArePositionalParams(false)
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; use one of "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
