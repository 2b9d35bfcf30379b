package dev.heddle.debugger.command;

import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.EventParser;
import dev.heddle.debugger.PendingItem;
import dev.heddle.debugger.TimelineEntry;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import java.util.List;

/** The commands that inspect the execution. */
final class LookCommands {
    private static final int AROUND = 6;
    private static final String ALL = "all";

    private final DebugSession session;
    private final Presentation view;

    LookCommands(DebugSession session, Presentation view) {
        this.session = session;
        this.view = view;
    }

    List<DebuggerCommand> all() {
        return List.of(
                new DebuggerCommand(List.of("pending", "p"), "pending", "list pending messages, timers and tasks",
                        List.of("The numbers are valid until the next step. Blocked items show the reason."),
                        this::pending),
                new DebuggerCommand(List.of("state", "st"), "state [NODE]",
                        "show the state of all nodes, or one node's fields",
                        List.of(), this::state),
                new DebuggerCommand(List.of("why", "y"), "why N | PATTERN | step [K]",
                        "show the steps that led to a pending item or to step K",
                        List.of("N and PATTERN select a pending item, as for 'deliver'. K defaults to the"
                                + " current step."),
                        this::why),
                new DebuggerCommand(List.of("list", "l"), "list [all]", "list the events around the current step",
                        List.of("'>' is the next event, '-' was skipped as impossible, '.' is after the end."),
                        this::list),
                new DebuggerCommand(List.of("where", "w"), "where", "show the current step and the next event",
                        List.of(), arguments -> view.where()));
    }

    private void pending(String arguments) {
        Arguments.none(arguments);
        List<PendingItem> items = session.pending();
        String group = "";
        for (PendingItem item : items) {
            if (!item.group().equals(group)) {
                group = item.group();
                view.text(group);
            }
            String extra = (item.note().isEmpty() ? "" : "  " + item.note())
                    + (item.ready() ? "" : "  (waits: " + item.blockedReason() + ")");
            view.text(String.format("%4d  ", item.number()) + shown(item) + extra);
        }
        if (items.isEmpty()) {
            view.text("nothing is pending");
        }
        if (session.position() > 0) {
            session.timeline().step(session.position()).cuts().forEach(link -> view.text("cut: " + link));
        }
    }

    /** Formats an item, without its sender and receiver if the group heading shows them. */
    private static String shown(PendingItem item) {
        String ends = item.group() + " ";
        return item.name().startsWith(ends) && item.event() instanceof Deliver
                ? item.name().substring(ends.length())
                : item.event().line();
    }

    private void state(String arguments) {
        if (arguments.isEmpty()) {
            view.states(session.position());
        } else {
            view.state(arguments, session.position());
        }
    }

    private void why(String arguments) {
        String[] words = arguments.split(" +");
        if (arguments.isEmpty() || words[0].equals("step")) {
            int step = words.length > 1 ? Arguments.step(words[1]) : session.position();
            if (step == 0) {
                throw new DebuggerException("no step has run yet; use 'why step K' or 'why N'");
            } else if (step > session.timeline().size()) {
                throw new DebuggerException("step " + step + " is out of range; the last step is "
                        + session.timeline().size());
            }
            view.event(step);
            chain(session.timeline().step(step).event(), step - 1);
            return;
        }
        PendingItem item = new EventParser(session).item(arguments, List.of(Deliver.class, Fire.class, Run.class));
        view.text(String.format("%4d  ", item.number()) + item.event().line() + " is pending");
        chain(item.event(), session.position());
    }

    private void chain(Event what, int at) {
        List<Integer> causes = session.timeline().causes(what, at);
        causes.forEach(view::cause);
        if (causes.isEmpty()) {
            view.note("      no earlier step caused it");
        }
    }

    private void list(String arguments) {
        if (!arguments.isEmpty() && !arguments.equals(ALL)) {
            throw new DebuggerException("expected 'list' or 'list all', but got '" + arguments + "'");
        }
        List<TimelineEntry> script = session.timeline().script();
        int next = session.timeline().nextEntry(session.position());
        int from = arguments.isEmpty() ? Math.max(0, next - AROUND) : 0;
        int to = arguments.isEmpty() ? Math.min(script.size(), next + AROUND) : script.size();
        for (int i = from; i < to; i++) {
            TimelineEntry entry = script.get(i);
            view.text(String.format("%s%3s  ", i == next ? ">" : " ", label(entry)) + entry.event().line());
        }
        if (next == script.size()) {
            view.text(">     the end");
        }
    }

    /** Returns the number of an entry's step, or a mark that says whether the entry was skipped or is yet to come. */
    private static String label(TimelineEntry entry) {
        if (entry.done()) {
            return Integer.toString(entry.step());
        }
        return entry.skipped() ? "-" : ".";
    }
}
