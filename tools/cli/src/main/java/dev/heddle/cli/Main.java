package dev.heddle.cli;

import dev.heddle.cli.targets.Catalog;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.loading.BundledJars;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.OperatingSystem;
import dev.heddle.runner.StatusLog;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Interrupts;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.process.ParentProcess;
import dev.heddle.runner.settings.SearchSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;

/** The entry point of the jar. */
public final class Main {
    /** The character that the JVM substitutes for argument bytes that it cannot decode. */
    private static final char UNDECODABLE = '\uFFFD';

    /** Scripts read the output, so a short-running command adds no status to it. */
    private static final Duration STATUS_DELAY_IN_SCRIPT = Duration.ofSeconds(10);

    private Main() {}

    public static void main(String[] arguments) {
        if (OperatingSystem.isWindows()) {
            System.err.println("heddle: " + OperatingSystem.USE_WSL);
            System.exit(ExitCode.USAGE);
        }
        start(arguments, prepare(arguments));
    }

    /** Sets up logging and the standard streams of this process. */
    static Environment prepare(String... arguments) {
        List<String> words = List.of(arguments);
        // Loggers read their level once, when the first one is created.
        Logging.configure(words.contains("--debug"));
        Environment environment = new Environment(
                System.in, System.out, System.err, Catalog.ofDistribution(), new FreshJvm(Main.class.getName()),
                new Interrupts(), SearchSettings.freshSeed());
        if (!words.contains("--quiet")) {
            environment = withStatus(environment, words.contains("--json"));
        }
        // Actors may print, but standard output is reserved for the result, which may be one JSON object.
        // They can neither close nor lock Heddle's own stream.
        PrintStream actors = InertText.printingTo(environment.err());
        System.setOut(actors);
        System.setErr(actors);
        return environment;
    }

    private static Environment withStatus(Environment environment, boolean json) {
        if (supportsEscapes()) {
            return environment.showingStatus();
        }
        if (Launch.isInBuild()) {
            return environment.loggingStatus(StatusLog.DELAY);
        }
        return json ? environment : environment.loggingStatus(STATUS_DELAY_IN_SCRIPT);
    }

    private static boolean supportsEscapes() {
        // The launcher script knows whether standard error is a terminal too; a JVM cannot tell.
        return Environment.hasTerminal() && !Boolean.getBoolean("heddle.noStatus");
    }

    private static TextLayout layout() {
        if (Launch.isInBuild()) {
            return TextLayout.ofBuild();
        }
        String columns = Environment.hasTerminal() ? columns() : "";
        return new TextLayout(TextLayout.width(columns), supportsEscapes());
    }

    /** Returns the terminal's number of columns, or an empty string if it is unknown. */
    private static String columns() {
        ProcessBuilder stty = new ProcessBuilder("stty", "size").redirectInput(ProcessBuilder.Redirect.INHERIT);
        try (BufferedReader size = stty.start().inputReader()) {
            return size.lines().findFirst().orElse("").replaceFirst("\\d+ ", "");
        } catch (IOException missing) {
            return "";
        }
    }

    /** Runs one command line, and exits the process. */
    static void start(String[] arguments, Environment environment) {
        runAndExit(environment, () -> run(environment, layout(), arguments));
    }

    /** Exits with the code that a program returns, regardless of any threads and hooks that it leaves behind. */
    static void runAndExit(Environment environment, IntSupplier program) {
        Interrupts interrupts = environment.interrupts();
        // A shutdown that no signal has requested comes from the application's call to System.exit.
        boolean installed = interrupts
                .install(requested -> halt(environment, requested ? ExitCode.INTERRUPTED : ExitCode.UNSUPPORTED));
        if (!installed) {
            // The JVM is already shutting down.
            return;
        }
        ParentProcess.onEnd(() -> halt(environment, ExitCode.INTERRUPTED));
        int exit = program.getAsInt();
        interrupts.finished();
        // After an interrupt, the shutdown hook waits for this thread and then halts the JVM.
        if (!interrupts.requested()) {
            halt(environment, exit);
        }
    }

    /** Runs one command line. Returns its exit code. */
    static int run(Environment environment, TextLayout layout, String... arguments) {
        List<String> all = Arrays.asList(arguments);
        Output output = new Output(environment.out(), environment.err(), all, layout);
        environment.interrupts().lastWords(() -> output.result(output.ended(ExitCode.INTERRUPTED, "interrupted")));
        if (!output.quiet() && (Environment.hasTerminal() || Launch.isInBuild())) {
            TargetClassPath.beforeWeaving(output::wrappedRemark);
        }
        ErrorReporter failures = new ErrorReporter(output);
        environment.interrupts().onExit(failures::exited);
        try {
            for (String argument : all) {
                if (argument.indexOf(UNDECODABLE) >= 0) {
                    throw new UsageException("the locale cannot encode all characters in '" + argument
                            + "'; set the environment variable LC_ALL to C.UTF-8");
                }
            }
            return CommandTree.execute(environment, output, arguments);
        } catch (UsageException e) {
            return failures.report(e);
        } catch (Throwable e) {
            // Picocli does not catch an Error, such as OutOfMemoryError.
            return failures.unexpected(e);
        }
    }

    private static void halt(Environment environment, int exit) {
        environment.status().close();
        environment.freshJvm().abandonAll();
        BundledJars.deleteTemporaryFiles();
        environment.out().flush();
        environment.err().flush();
        Runtime.getRuntime().halt(exit);
    }
}
