package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.targets.Catalog;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.StatusDisplay;
import dev.heddle.runner.StatusLog;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Interrupts;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.verify.FreshJvmVerifier;
import java.io.Console;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The environment that commands run in, which tests can replace.
 *
 * @param freshJvm starts this program in another process
 * @param seed the search seed to use if the user specifies none
 */
record Environment(
        InputStream in,
        PrintStream out,
        PrintStream err,
        Catalog catalog,
        FreshJvm freshJvm,
        Interrupts interrupts,
        StatusDisplay status,
        long seed) {
    /** Creates an environment without a terminal. */
    Environment(
            InputStream in, PrintStream out, PrintStream err, Catalog catalog, FreshJvm freshJvm,
            Interrupts interrupts, long seed) {
        this(in, out, err, catalog, freshJvm, interrupts, StatusDisplay.hidden(), seed);
    }

    /** Returns this environment with a status line on its terminal. */
    Environment showingStatus() {
        StatusLine shown = new StatusLine(err, WallClock::nanos);
        shown.keepDrawing();
        Charset charset = System.console().charset();
        return new Environment(in, shown.sharedWith(out, charset), shown.sharedWith(err, charset), catalog, freshJvm,
                interrupts, shown, seed);
    }

    /** Returns this environment with status logging to standard error, starting after a delay. */
    Environment loggingStatus(Duration delay) {
        StatusDisplay logged =
                new StatusLog(line -> err.println(InertText.of(Launch.PROGRESS + line)), delay, StatusLog.INTERVAL);
        return new Environment(in, out, err, catalog, freshJvm, interrupts, logged, seed);
    }

    /** Finds and configures a target. */
    ResolvedTarget open(Header header, ClassPathOption classPath) {
        return open(header.target(), header, classPath);
    }

    /** Finds a target by a name that may be more exact than the header's, and configures it. */
    ResolvedTarget open(String name, Header header, ClassPathOption classPath) {
        status.begins("loading " + header.target());
        List<Path> paths = classPath.paths();
        classPath.warnings().forEach(warning -> err.println(InertText.of("heddle: " + warning)));
        List<String> list = new ArrayList<>(List.of("list", header.target()));
        list.addAll(classPath.arguments());
        String help = "; " + Launch.commandLine(list) + " shows them";
        return HangGuard.open(() -> ResolvedTarget.open(catalog.open(name, paths), header, help));
    }

    /** Opens a target for new executions. */
    ResolvedTarget open(Header header, ClassPathOption classPath, SettingValues values) {
        return new SearchSettings(values).complete(open(header, classPath));
    }

    /** Returns the context of a run that reports to the terminal, and verifies its schedules in a fresh JVM. */
    RunContext context(ClassPathOption classPath, TerminalListener listener) {
        return context(listener, file -> {
            List<String> arguments = new ArrayList<>(List.of("replay", file.toString()));
            arguments.addAll(classPath.shortArguments(file.resolveSibling("")));
            return arguments;
        });
    }

    /** @param replay returns the command and options that replay a schedule */
    RunContext context(TerminalListener listener, Function<Path, List<String>> replay) {
        return new RunContext(listener, control(), new FreshJvmVerifier(freshJvm, replay, control(), listener::note));
    }

    /** Returns a handle that stops a run on Ctrl-C or SIGTERM. */
    RunControl control() {
        return new RunControl() {
            @Override
            public boolean stopRequested() {
                return interrupts.requested();
            }

            @Override
            public boolean isOverdue() {
                return interrupts.isOverdue();
            }

            @Override
            public void onStop(Runnable stopSoon) {
                interrupts.onInterrupt(() -> {
                    stopSoon.run();
                    freshJvm.killAll();
                });
            }
        };
    }

    /** Returns true if the output of this process goes to a terminal. */
    @SuppressWarnings("SystemConsoleNull") // The default provider has no console without a terminal.
    static boolean hasTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
