package dev.heddle.cli;

import dev.heddle.cli.console.TerminalConsole;
import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.UnrepeatableException;
import dev.heddle.debugger.command.Interpreter;
import dev.heddle.debugger.command.Screen;
import dev.heddle.debugger.command.Style;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle debug}: steps through one execution, forwards and backwards. */
@Command(name = "debug", description = {
    "Step through an execution, forwards and backwards, and change it.",
    "At the prompt, 'help' lists the debugger's commands."})
final class DebugCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE|TARGET",
            description = "A saved schedule, a scenario class, or a bundled target.")
    private String subject;

    @Mixin
    private TargetOptions configuration;

    @ListedUnder(OptionGroup.RUN)
    @Option(names = "--at", paramLabel = "N", description = "Start after step N of the schedule. Default: 0.")
    private int at;

    DebugCommand() {
        super(Settings.about(Setting.Topic.TARGET, Setting.Topic.CHECKS), Settings.SEED);
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Step through a saved failure, starting after its fifth step",
                        "heddle debug runs/raft-raft-45-1/minimized.schedule --at 5")
                .example("Drive the bundled Raft by hand", "heddle debug raft --nodes 3")
                .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                .common("--at", "Start after step N of the schedule.")
                .describing("--seed", "The seed for all random choices. Default: 1.")
                .describing("--json", "Not supported, because the debugger is interactive.")
                .describing("--quiet", "Do not print the greeting and the first position.");
    }

    @Override
    public Integer call() {
        if (output().json()) {
            throw new UsageException(
                    "debug is interactive and does not support --json;"
                            + " use 'replay --json' for the result of a schedule");
        }
        Optional<Schedule> schedule = configuration.schedule(subject, environment().catalog().names(), settings());
        return schedule.isPresent() ? debugSchedule(schedule.get()) : debugTarget();
    }

    private int debugSchedule(Schedule schedule) {
        if (schedule.isScript()) {
            throw new UsageException(subject + " lists requests instead of steps, so it cannot be changed step by"
                    + " step; edit the file and use 'replay', or step through it on the page that 'report' writes");
        }
        if (Load.in(schedule.events()).isPresent()) {
            throw new UsageException(
                    subject + " has a load, whose steps are too many to go through one by one; edit the"
                            + " file and use 'replay', or look at the plot on the page that 'report' writes");
        }
        Header header = new SearchSettings(settings()).withChecks(schedule.header());
        try (ResolvedTarget opened = environment().open(header, configuration.classPath())) {
            opened.checkNames(subject, schedule);
            return debugWithWatchdog(opened, schedule.events());
        }
    }

    private int debugTarget() {
        Header header = configuration.header(subject, settings().seed(), settings());
        try (ResolvedTarget opened = environment().open(header, configuration.classPath(), settings())) {
            return debugWithWatchdog(opened, List.of());
        }
    }

    private int debugWithWatchdog(ResolvedTarget opened, List<Event> events) {
        // The watchdog does not count the time spent waiting for input.
        Heartbeat heartbeat = new Heartbeat();
        return HangGuard.call(() -> debug(opened, events, heartbeat), heartbeat);
    }

    private int debug(ResolvedTarget opened, List<Event> events, Heartbeat heartbeat) {
        Header header = opened.header();
        RunOptions options =
                RunOptions.of(header).withMaxDeliveries(Long.MAX_VALUE);
        try (Coordinator coordinator =
                new Coordinator(opened.target(), opened.target().invariants(opened.invariants()), options)) {
            heartbeat.of(coordinator);
            status().begins("replaying " + subject);
            DebugSession session = new DebugSession(coordinator, opened.target(), header, events);
            session.goTo(at);
            readCommands(session, events.size());
            boolean isAtUnsupportedEnd = session.timeline().outcome() instanceof Outcome.Unsupported
                    && session.position() == session.timeline().size();
            return isAtUnsupportedEnd ? ExitCode.UNSUPPORTED : ExitCode.OK;
        } catch (DebuggerException e) {
            throw new UsageException(e);
        } catch (UnrepeatableException e) {
            output().remark(e.getMessage());
            return ExitCode.DIVERGED;
        }
    }

    private void readCommands(DebugSession session, int events) {
        status().clear();
        Optional<TerminalConsole> opened = openTerminal(session);
        try {
            if (opened.isPresent()) {
                try (TerminalConsole terminal = opened.get()) {
                    terminal.run(startInterpreter(session, events, terminal));
                }
            } else {
                runScript(startInterpreter(session, events, (style, line) -> output().verbatim(line)));
            }
        } catch (UncheckedIOException e) {
            throw new UsageException("cannot read standard input: " + e.getCause().getMessage(), e);
        }
    }

    private Optional<TerminalConsole> openTerminal(DebugSession session) {
        if (!Environment.hasTerminal()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TerminalConsole(session::interrupt));
        } catch (IOException | IllegalStateException e) {
            output().remark("the terminal cannot be used (" + e.getMessage() + "); line editing is disabled");
            return Optional.empty();
        }
    }

    private Interpreter startInterpreter(DebugSession session, int events, Screen screen) {
        Interpreter interpreter = new Interpreter(session, screen);
        if (!output().quiet()) {
            greet(session, events, screen);
            interpreter.where();
        }
        return interpreter;
    }

    private void greet(DebugSession session, int events, Screen screen) {
        Header header = session.header();
        String bugs = header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs());
        String setup = header.target() + bugs + ", " + Quantity.of(header.nodes(), "node") + ", "
                + header.network().id() + ", seed " + header.seed();
        if (events == 0) {
            screen.show(Style.TEXT, setup + "; 'boot' starts the nodes, 'help' lists all commands");
        } else {
            String ending = DebugSession.ending(session.timeline());
            screen.show(Style.TEXT, setup + "; at the end, " + ending + "; 'help' lists the commands");
        }
        long skipped = session.timeline().script().stream()
                .filter(entry -> !entry.done() && !entry.event().last())
                .count();
        if (skipped > 0) {
            String verbs = skipped == 1 ? " is not possible or comes" : " are not possible or come";
            screen.show(Style.NOTE,
                    skipped + " of " + Quantity.of(events, "event") + verbs + " after the end; 'list all' marks them");
        }
    }

    /** Runs the commands from standard input. An invalid command ends the session. */
    private void runScript(Interpreter interpreter) {
        Iterator<String> script = new BufferedReader(new InputStreamReader(environment().in(), StandardCharsets.UTF_8))
                .lines().iterator();
        boolean goesOn = true;
        for (int number = 1; goesOn && script.hasNext(); number++) {
            String line = script.next();
            try {
                goesOn = interpreter.execute(line);
            } catch (DebuggerException e) {
                throw new UsageException("line " + number + " ('" + line.strip() + "'): " + e.getMessage(), e);
            }
        }
    }
}
