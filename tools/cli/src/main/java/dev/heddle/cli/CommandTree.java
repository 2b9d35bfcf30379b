package dev.heddle.cli;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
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
        footer = "%nSee docs/cli.md and docs/settings.md, in Heddle's archive or repository.",
        sortOptions = false,
        usageHelpWidth = 100)
final class CommandTree implements Runnable {
    private static final String COMPLETION = "completion";
    private static final String[] EXAMPLES = {
        "Examples:",
        "  heddle fuzz raft --bug raft-45",
        "      Find and explain a bug in the bundled Raft.",
        "  heddle test --classpath 'target/test-classes:target/classes:lib/*'",
        "      Run your existing tests in many schedules, and explain the flaky ones.",
        "  heddle init",
        "      Write a starter scenario for the service in this directory, and run it once.",
        ""};
    /** The subcommands by name, in the order that the help lists them. */
    private static final Map<String, Supplier<Object>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.put("init", () -> Output.withOptions(new InitCommand()));
        COMMANDS.put("fuzz", () -> Output.withOptions(new FuzzCommand()));
        COMMANDS.put("test", () -> Output.withOptions(new TestCommand()));
        COMMANDS.put("merge", () -> Output.withOptions(new MergeCommand()));
        COMMANDS.put("replay", () -> Output.withOptions(new ReplayCommand()));
        COMMANDS.put("minimize", () -> Output.withOptions(new MinimizeCommand()));
        COMMANDS.put("debug", () -> Output.withOptions(new DebugCommand()));
        COMMANDS.put("report", () -> Output.withOptions(new RenderCommand.AsPage()));
        COMMANDS.put("export", () -> Output.withOptions(new RenderCommand.AsJson()));
        COMMANDS.put("audit", () -> Output.withOptions(new AuditCommand()));
        COMMANDS.put("list", () -> Output.withOptions(new ListCommand()));
        COMMANDS.put(COMPLETION, CompletionCommand::new);
    }

    final Environment environment;
    final Output output;

    @Spec
    private CommandSpec spec;

    private CommandTree(Environment environment, Output output) {
        this.environment = environment;
        this.output = output;
    }

    /** Runs a command line, and returns its exit code. */
    static int execute(Environment environment, Output output, String... arguments) {
        CommandLine root = new CommandLine(new CommandTree(environment, output));
        // Load only the requested command, because reading all annotations takes a tenth of a replay's run time.
        if (arguments.length > 0 && COMMANDS.containsKey(arguments[0]) && !arguments[0].equals(COMPLETION)) {
            root.addSubcommand(arguments[0], COMMANDS.get(arguments[0]).get());
        } else if (arguments.length > 0 && arguments[0].equals(SendCommand.NAME)) {
            root.addSubcommand(new SendCommand());
        } else {
            addAll(root);
        }
        // Set the header after adding the subcommands, or they would inherit it.
        root.getCommandSpec().usageMessage().header(EXAMPLES);
        ErrorReporter errors = new ErrorReporter(output);
        return root.setOut(new PrintWriter(environment.out(), true))
                .setErr(new PrintWriter(environment.err(), true))
                .setParameterExceptionHandler((wrong, all) -> {
                    // The message may name the other commands that have this option.
                    addAll(root);
                    return errors.handleParseException(wrong, all);
                })
                .setExecutionExceptionHandler(errors)
                .execute(arguments);
    }

    private static void addAll(CommandLine root) {
        COMMANDS.forEach((name, command) -> {
            if (!root.getSubcommands().containsKey(name)) {
                root.addSubcommand(name, command.get());
            }
        });
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; use one of "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
