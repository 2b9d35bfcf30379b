package dev.heddle.debugger.command;

import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.Stop;
import dev.heddle.debugger.StopParser;
import java.util.ArrayList;
import java.util.List;

/** The commands that change the position or manage breakpoints. */
final class MoveCommands {
    private static final String STOPS =
            "SPEC is a kind of message, timer or task (VoteReply), an event's line or first word (crash n2, crash),";
    private static final String STATES =
            "a field that changes (n1.term), a condition that becomes true (n1.role=Leader, n2.term>=2, n1.log~w7;"
                    + " operators: = != < <= > >=, and ~ for 'contains'), violation, or a simulated time (12.5s).";

    private final DebugSession session;
    private final Presentation view;
    private final Breakpoints breakpoints = new Breakpoints();

    MoveCommands(DebugSession session, Presentation view) {
        this.session = session;
        this.view = view;
    }

    List<DebuggerCommand> all() {
        return List.of(
                new DebuggerCommand(List.of("step", "s", "next", "n"), "step [N]", "go forward N steps (default: 1)",
                        List.of("Stops at a breakpoint."), this::step),
                new DebuggerCommand(List.of("back", "b"), "back [N|SPEC]",
                        "go back N steps (default: 1), or to the last matching step",
                        List.of("'step' moves forward again. The exact state is restored, even across crashes.", STOPS,
                                STATES),
                        this::back),
                new DebuggerCommand(List.of("goto", "g"), "goto N", "go to step N; 0 is the beginning",
                        List.of(), this::goTo),
                new DebuggerCommand(List.of("run", "r", "continue", "c"), "run",
                        "continue to the next breakpoint, or to the end",
                        List.of("To run a pending task instead, use 'run n1 TASK#1'."), this::run),
                new DebuggerCommand(List.of("until", "u"), "until SPEC", "continue to the first step that matches",
                        List.of(STOPS, STATES, "Stops at a breakpoint. If no step matches, the position is unchanged."),
                        this::until),
                new DebuggerCommand(List.of("break", "br"), "break SPEC", "stop at every step that matches",
                        List.of(STOPS, STATES), this::breakAt),
                new DebuggerCommand(List.of("breaks"), "breaks", "list breakpoints", List.of(), this::breaks),
                new DebuggerCommand(List.of("delete", "del"), "delete [N]", "remove one or all breakpoints",
                        List.of(), this::delete));
    }

    List<Stop> stops() {
        return breakpoints.stops();
    }

    private void step(String arguments) {
        int count = Arguments.count(arguments, 1);
        int from = session.position();
        checkNotAtEnd();
        Stop hit = session.goForward(stops(), count);
        if (hit == null) {
            session.goTo((int) Math.min((long) from + count, session.timeline().size()));
        }
        for (int step = from + 1; step <= session.position(); step++) {
            view.step(step);
        }
        reportStop(hit);
    }

    private void back(String arguments) {
        if (session.position() == 0) {
            throw new DebuggerException("already at the beginning");
        }
        if (arguments.isEmpty() || Arguments.number(arguments)) {
            session.goTo(Math.max(0, session.position() - Arguments.count(arguments, 1)));
        } else {
            backTo(StopParser.parse(arguments, session));
        }
        view.where();
    }

    private void backTo(Stop wanted) {
        if (!session.goBack(wanted)) {
            throw missed("no earlier step", wanted);
        }
    }

    private DebuggerException missed(String where, Stop wanted) {
        String unseen = StopParser.unseen(wanted, session);
        return new DebuggerException(where + " matches '" + wanted.text() + "'; still after step " + session.position()
                + (unseen.isEmpty() ? "" : "; " + unseen));
    }

    private void goTo(String arguments) {
        session.goTo(Arguments.step(Arguments.some(arguments, "goto N")));
        view.where();
    }

    private void run(String arguments) {
        Arguments.none(arguments);
        checkNotAtEnd();
        stopAt(session.goForward(stops(), session.timeline().size()), session.timeline().size());
    }

    /** Shows the step at which a stop condition was hit; if none was, moves to step {@code otherwise} first. */
    void stopAt(Stop hit, int otherwise) {
        if (hit == null) {
            session.goTo(otherwise);
        }
        if (session.position() > 0) {
            view.step(session.position());
        }
        reportStop(hit);
        if (hit == null && session.timeline().passed() && otherwise == session.timeline().size()) {
            view.note("execution finished with no violation");
        }
    }

    private void until(String arguments) {
        Stop wanted = StopParser.parse(Arguments.some(arguments, "until SPEC"), session);
        List<Stop> all = new ArrayList<>(List.of(wanted));
        all.addAll(stops());
        Stop hit = session.goForward(all, session.timeline().size());
        if (hit == null) {
            throw missed("no later step", wanted);
        }
        view.step(session.position());
        reportStop(hit);
    }

    private void reportStop(Stop hit) {
        String message = hit == null ? "" : breakpoints.hitMessage(hit);
        if (!message.isEmpty()) {
            view.note(message);
        }
        view.arrived();
    }

    private void checkNotAtEnd() {
        if (session.position() == session.timeline().size()) {
            throw new DebuggerException(session.timeline().size() == 0
                    ? "the execution is empty; add events with 'boot', 'deliver' or 'go' (see 'help')"
                    : "the execution has ended (" + DebugSession.ending(session.timeline()) + "); "
                            + DebugSession.continuationHint(session.timeline()));
        }
    }

    private void breakAt(String arguments) {
        Stop stop = StopParser.parse(Arguments.some(arguments, "break SPEC"), session);
        view.text("break " + breakpoints.add(stop) + ": " + stop.text());
        String unseen = StopParser.unseen(stop, session);
        if (!unseen.isEmpty()) {
            view.note(unseen);
        }
    }

    private void breaks(String arguments) {
        Arguments.none(arguments);
        if (breakpoints.lines().isEmpty()) {
            view.text("no breakpoints");
        }
        breakpoints.lines().forEach(view::text);
    }

    private void delete(String arguments) {
        if (arguments.isEmpty()) {
            breakpoints.deleteAll();
        } else {
            breakpoints.delete(Arguments.count(arguments, 0));
        }
    }
}
