package dev.heddle.debugger.command;

import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.EventParser;
import dev.heddle.debugger.Stop;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** The commands that change or save the execution. */
final class ActCommands {
    private static final int EXPLORED = 50;

    private final DebugSession session;
    private final Presentation view;
    private final MoveCommands moves;
    private long explorations;

    ActCommands(DebugSession session, Presentation view, MoveCommands moves) {
        this.session = session;
        this.view = view;
        this.moves = moves;
    }

    List<DebuggerCommand> all() {
        return List.of(
                new DebuggerCommand(List.of("go"), "go [N] [SEED]",
                        "let the fuzzer choose the next N steps (" + EXPLORED + ")",
                        List.of("Prints the seed that reproduces these choices. Stops at a breakpoint or violation."),
                        this::go),
                new DebuggerCommand(List.of("finish", "f"), "finish", "stop all faults and run to the end",
                        List.of("Like 'recovery-phase', with the target's recovery time."), this::finish),
                new DebuggerCommand(List.of("skip"), "skip [N]",
                        "remove the next N events from the schedule (default: 1)",
                        List.of(), this::skip),
                new DebuggerCommand(List.of("forget"), "forget", "remove all later events of the schedule",
                        List.of(), this::forget),
                new DebuggerCommand(List.of("save"), "save FILE",
                        "save the events up to the current step as a schedule",
                        List.of("The schedule is replayed in strict mode before it is written."), this::save));
    }

    /** Performs the event that a line describes. */
    void perform(String line) {
        if (line.equals("boot") && session.timed() && session.position() == 0) {
            moves.stopAt(null, session.nodes().size());
        } else if (line.equals("boot")) {
            perform(notBooted());
        } else if (line.equals("recovery-phase")) {
            finish("");
        } else {
            perform(List.of(new EventParser(session).parse(line)));
        }
    }

    private List<Event> notBooted() {
        List<Event> boots = session.nodes().stream()
                .filter(node -> session.timeline().state(node, session.position()).isEmpty())
                .<Event>map(Boot::new)
                .toList();
        if (boots.isEmpty()) {
            throw new DebuggerException("all nodes have already booted; 'recover' restarts a node that crashed");
        }
        return boots;
    }

    private void perform(List<Event> events) {
        int from = session.position();
        session.perform(events);
        for (int step = from + 1; step <= session.position(); step++) {
            view.step(step);
            if (!session.timed() && !session.timeline().step(step).event().equals(events.get(step - from - 1))) {
                view.note("instead of '" + events.get(step - from - 1).line() + "'");
            }
        }
        if (session.position() == from) {
            view.where();
        }
        view.arrived();
        view.rest();
    }

    private void go(String arguments) {
        String[] words = arguments.split(" +");
        int steps = Arguments.count(words[0], EXPLORED);
        boolean hasInvalidSeed = words.length == 2 && !words[1].matches("-?[0-9]{1,18}");
        if (words.length > 2 || hasInvalidSeed) {
            throw new DebuggerException("expected 'go [N] [SEED]', but got '" + arguments + "'");
        }
        long seed = words.length == 2 ? Long.parseLong(words[1]) : takeFreshSeed();
        int from = session.position();
        int chosen = session.explore(seed, steps);
        view.note(Presentation.steps(chosen) + " chosen with seed " + seed);
        if (chosen > 0) {
            Stop hit = session.goForward(moves.stops(), chosen);
            moves.stopAt(hit, from + chosen);
        }
        view.rest();
    }

    private long takeFreshSeed() {
        explorations++;
        return session.header().seed() + explorations;
    }

    private void finish(String arguments) {
        Arguments.none(arguments);
        int from = session.position();
        session.perform(List.of(session.beginRecovery()));
        view.step(from + 1);
        session.goTo(session.timeline().size());
        view.note(Presentation.steps(session.position() - from - 1) + " ran automatically");
        view.arrived();
        if (session.timeline().passed()) {
            view.note("execution finished with no violation");
        }
    }

    private void skip(String arguments) {
        session.skip(Arguments.count(arguments, 1)).forEach(event -> view.text("skipped: " + event.line()));
        view.rest();
    }

    private void forget(String arguments) {
        Arguments.none(arguments);
        view.text(Quantity.of(session.forget(), "event") + " removed");
    }

    private void save(String arguments) {
        String name = Arguments.some(arguments, "save FILE");
        Path file = path(name);
        if (Files.isDirectory(file)) {
            throw new DebuggerException("'" + name + "' is a directory; specify a file like "
                    + file.resolve("saved.schedule"));
        } else if (Files.exists(file)) {
            throw new DebuggerException("'" + name + "' already exists; choose another name");
        }
        Schedule schedule = session.saved();
        boolean violated = !schedule.header().violation().isEmpty();
        List<String> comments = violated
                ? List.of(schedule.header().violation() + ": " + session.timeline().violation().detail())
                : List.of();
        try {
            WholeFile.write(file, ScheduleFormat.write(schedule, session.origin(), comments));
        } catch (IOException e) {
            throw new DebuggerException(
                    "cannot write '" + name + "' (" + FileErrors.to(file, e) + "); choose another name");
        }
        view.text("saved " + Quantity.of(schedule.events().size(), "event") + " in " + name
                + ", replayed strictly: "
                + (violated ? schedule.header().violation() + " violated" : "no violation"));
    }

    private static Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new DebuggerException("invalid file name '" + name + "' (" + e.getMessage() + ")");
        }
    }
}
