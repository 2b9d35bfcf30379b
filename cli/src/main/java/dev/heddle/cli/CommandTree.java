package dev.heddle.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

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
    final Environment environment;
    final Output output;
    final ErrorReporter failures;

    @Spec
    private CommandSpec spec;

    private CommandTree(Environment environment, Output output, ErrorReporter failures) {
        this.environment = environment;
        this.output = output;
        this.failures = failures;
    }

    /** Returns the root command with all subcommands. */
    static CommandLine of(Environment environment, Output output, ErrorReporter failures) {
        return new CommandLine(new CommandTree(environment, output, failures))
                .addSubcommand(new FuzzCommand())
                .addSubcommand(new MergeCommand())
                .addSubcommand(new ReplayCommand())
                .addSubcommand(new MinimizeCommand())
                .addSubcommand(new DebugCommand())
                .addSubcommand(new ReportCommand())
                .addSubcommand(new ExportCommand())
                .addSubcommand(new AuditCommand())
                .addSubcommand(new ListCommand())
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
