package dev.heddle.cli;

import dev.heddle.cli.help.ProgramHelp;
import dev.heddle.runner.process.ExitCode;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root command. */
@Command(
        name = "heddle",
        description = "Deterministic simulation testing for Akka, Pekko and other JVM services.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Versions.class)
final class CommandTree implements Runnable {
    private static final String COMPLETION = "completion";
    /** The subcommands by name, in the order that error messages list them. */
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
    @SuppressWarnings("DefaultCharset") // A writer takes the terminal's charset from its stream.
    static int execute(Environment environment, Output output, String... arguments) {
        CommandLine root = new CommandLine(new CommandTree(environment, output));
        String name = arguments.length > 0 ? arguments[0] : "";
        // Load only the requested command, because reading all annotations takes a tenth of a replay's run time.
        if (COMMANDS.containsKey(name) && !name.equals(COMPLETION)) {
            root.addSubcommand(name, COMMANDS.get(name).get());
        } else if (name.equals(SendCommand.NAME)) {
            root.addSubcommand(new SendCommand());
        } else {
            addAll(root);
        }
        ErrorReporter errors = new ErrorReporter(output);
        return root.setOut(new PrintWriter(environment.out(), true))
                .setErr(new PrintWriter(output.err(), true))
                .setParameterExceptionHandler((wrong, all) -> {
                    // The message may name the other commands that have this option.
                    addAll(root);
                    return errors.handleParseException(wrong, all);
                })
                .setExecutionStrategy(parsed -> runOrPrintHelp(parsed, environment))
                .setExecutionExceptionHandler(errors)
                .execute(arguments);
    }

    private static int runOrPrintHelp(ParseResult parsed, Environment environment) {
        List<CommandLine> commands = parsed.asCommandLineList();
        if (commands.stream().noneMatch(CommandLine::isUsageHelpRequested)) {
            return new CommandLine.RunLast().execute(parsed);
        }
        CommandSpec command = commands.getLast().getCommandSpec();
        // Picocli does not tell which of an option's names was used.
        boolean full = parsed.expandedArgs().contains("--help");
        helpPage(command, full).forEach(environment.out()::println);
        return ExitCode.OK;
    }

    private static List<String> helpPage(CommandSpec command, boolean full) {
        if (command.userObject() instanceof Subcommand subcommand) {
            return full ? subcommand.help().fullPage(command) : subcommand.help().shortPage(command);
        }
        ProgramHelp help = new ProgramHelp(command);
        return full ? help.fullPage() : help.shortPage();
    }

    /** Returns a parser for all commands. It can check a command line, but not run it. */
    static CommandLine parser() {
        CommandLine root = new CommandLine(CommandSpec.create().name("heddle").mixinStandardHelpOptions(true));
        addAll(root);
        return root;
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
