package dev.heddle.cli;

import dev.heddle.cli.console.Console;
import dev.heddle.cli.console.PlainConsole;
import dev.heddle.cli.console.TerminalConsole;
import dev.heddle.cli.option.InvariantOption;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.text.Terminal;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.Session;
import dev.heddle.debugger.UnrepeatableException;
import dev.heddle.debugger.command.Interpreter;
import dev.heddle.debugger.command.Screen;
import dev.heddle.debugger.command.Style;
import dev.heddle.harness.fuzz.HangGuard;
import dev.heddle.harness.fuzz.Heartbeat;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle debug}: steps through one execution, forwards and backwards. */
@Command(name = "debug", description = "Step through an execution, forwards and backwards, and change it.")
final class DebugCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE|TARGET", description = "A saved schedule, or a target.")
    private String subject;

    @Mixin
    private TargetOptions configuration;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of a new execution (default: 1).")
    private Long seed;

    @Option(names = "--at", paramLabel = "N", description = "Start after step N of the schedule (default: 0).")
    private int at;

    @Mixin
    private InvariantOption invariants;

    @Override
    public Integer call() {
        if (output().json()) {
            throw new UsageException(
                    "debug is interactive and has no --json; use 'replay --json' for the result of a schedule");
        }
        Schedule schedule = ScheduleFile.orTarget(
                environment().catalog().names(), subject, !configuration.classPath().paths().isEmpty());
        if (schedule != null && seed != null) {
            throw TargetOptions.notForSchedule("--seed");
        }
        Header given = schedule == null
                ? configuration.header(subject, seed == null ? 1 : seed)
                : configuration.header(schedule);
        Header asked = invariants.names().isEmpty()
                ? given
                : given.withChecks(new Checks(invariants.names(), given.checks().every()));
        try (ResolvedTarget opened = schedule == null
                ? environment().open(asked, configuration)
                : environment().open(asked, configuration.classPath())) {
            if (schedule != null) {
                opened.checkNames(subject, schedule);
            }
            // The watchdog does not count the time spent waiting for input.
            Heartbeat heartbeat = new Heartbeat();
            return HangGuard.call(
                () -> debug(opened, schedule == null ? List.of() : schedule.events(), heartbeat), heartbeat);
        }
    }

    private int debug(ResolvedTarget opened, List<Event> events, Heartbeat heartbeat) {
        Header header = opened.header();
        RunOptions options =
                RunOptions.on(header.network()).withTiming(header.timing()).withMaxDeliveries(Long.MAX_VALUE);
        try (Coordinator coordinator =
                new Coordinator(opened.target(), opened.target().invariants(opened.invariants()), options)) {
            heartbeat.of(coordinator);
            Session session = new Session(coordinator, opened.target(), header, events);
            session.goTo(at);
            return talk(session, events.size());
        } catch (DebuggerException e) {
            throw new UsageException(e.getMessage(), e);
        } catch (UnrepeatableException e) {
            output().remark(e.getMessage());
            return ExitCode.DIVERGED;
        }
    }

    private int talk(Session session, int events) {
        AtomicReference<Console> console = new AtomicReference<>();
        Screen screen = (style, line) -> console.get().show(style, line);
        Interpreter interpreter = new Interpreter(session, screen);
        try (Console opened = console(interpreter, session::interrupt)) {
            console.set(opened);
            if (!output().quiet()) {
                greet(session, events, screen);
                interpreter.where();
            }
            converse(interpreter, opened);
        }
        boolean rejected = session.timeline().outcome() instanceof Outcome.Rejected
                && session.position() == session.timeline().size();
        return rejected ? ExitCode.REJECTED : ExitCode.OK;
    }

    private Console console(Interpreter interpreter, Runnable interrupt) {
        if (Terminal.present()) {
            try {
                return new TerminalConsole(interpreter::completions, interrupt);
            } catch (IOException | IllegalStateException e) {
                output().remark("the terminal cannot be used (" + e.getMessage() + "); line editing is off");
            }
        }
        return new PlainConsole(environment().in(), environment().out());
    }

    private void greet(Session session, int events, Screen screen) {
        Header header = session.header();
        screen.show(Style.TEXT, header.target()
                + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs()))
                + ", " + Quantity.of(header.nodes(), "node") + ", " + header.network().id() + ", seed " + header.seed()
                + (events == 0 ? "; 'boot' starts the nodes, 'help' lists all commands"
                        : "; at the end, " + Session.ending(session.timeline()) + "; 'help' lists the commands"));
        long skipped = session.timeline().script().stream()
                .filter(entry -> !entry.done() && !entry.event().last())
                .count();
        if (skipped > 0) {
            screen.show(Style.NOTE, skipped + " of " + Quantity.of(events, "event")
                    + (skipped == 1 ? " is not possible or comes" : " are not possible or come") + " after the end;"
                    + " 'list all' marks them");
        }
    }

    private static void converse(Interpreter interpreter, Console console) {
        int number = 0;
        boolean goesOn = true;
        while (goesOn) {
            String line = console.read("heddle " + interpreter.place() + "> ");
            number++;
            if (line == null) {
                return;
            }
            try {
                goesOn = interpreter.execute(line);
            } catch (DebuggerException mistake) {
                if (!console.interactive()) {
                    throw new UsageException("line " + number + " ('" + line.strip() + "'): " + mistake.getMessage(),
                            mistake);
                }
                console.show(Style.ALERT, mistake.getMessage());
            }
        }
    }
}
