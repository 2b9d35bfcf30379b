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
        usageHelpWidth = 100)
final class CommandTree implements Runnable {
    final Environment environment;
    final Output output;

    @Spec
    private CommandSpec spec;

    private CommandTree(Environment environment, Output output) {
        this.environment = environment;
        this.output = output;
    }

    /** Returns the root command with all subcommands. */
    static CommandLine of(Environment environment, Output output) {
        return new CommandLine(new CommandTree(environment, output))
                .addSubcommand(Output.withOptions(new FuzzCommand()))
                .addSubcommand(Output.withOptions(new TestCommand()))
                .addSubcommand(Output.withOptions(new MergeCommand()))
                .addSubcommand(Output.withOptions(new ReplayCommand()))
                .addSubcommand(Output.withOptions(new MinimizeCommand()))
                .addSubcommand(Output.withOptions(new DebugCommand()))
                .addSubcommand(Output.withOptions(new ReportCommand()))
                .addSubcommand(new ExportCommand())
                .addSubcommand(Output.withOptions(new AuditCommand()))
                .addSubcommand(Output.withOptions(new ListCommand()))
                .addSubcommand("completion", new AutoComplete.GenerateCompletion())
                .setOut(new PrintWriter(environment.out(), true))
                .setErr(new PrintWriter(environment.err(), true))
                .setParameterExceptionHandler(new ErrorReporter(output))
                .setExecutionExceptionHandler(new ErrorReporter(output));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; use one of "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
