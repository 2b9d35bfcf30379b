package dev.heddle.debugger.command;

import dev.heddle.debugger.DebugSession;
import dev.heddle.debugger.Timeline;
import dev.heddle.debugger.TimelineEntry;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.support.text.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Displays a session's position and steps. */
final class Presentation {
    private final DebugSession session;
    private final Screen screen;
    /** The session's edit count when the outcome was last shown. */
    private int announced = -1;

    Presentation(DebugSession session, Screen screen) {
        this.session = session;
        this.screen = screen;
    }

    void text(String line) {
        screen.show(Style.TEXT, line);
    }

    void note(String line) {
        screen.show(Style.NOTE, line);
    }

    /** Shows a step's event. */
    void event(int step) {
        StepRecord record = session.timeline().step(step);
        screen.show(Style.EVENT, String.format("%4d  ", step) + record.scheduled().line()
                + (record.chosen() || session.timed() ? "" : "  (automatic)"));
    }

    /** Shows a step's event and effects. The state of a newly started node is shown on one line. */
    void step(int step) {
        event(step);
        StepRecord record = session.timeline().step(step);
        String node = record.nodeName();
        boolean appears = node != null && fields(node, step - 1).isEmpty() && !fields(node, step).isEmpty();
        if (appears) {
            effect(line(node, step));
        }
        TraceWriter.effects(record).stream().skip(appears ? changes(node, step) : 0).forEach(this::effect);
        if (record.output().suspended()) {
            Run resumption = record.output().resumption();
            effect(resumption == null ? "waits" : "is preempted at " + resumption.resumesAt());
        }
    }

    /** Returns the number of fields that a step changed. These come first in its list of effects. */
    private long changes(String node, int step) {
        Map<String, String> before = session.timeline().state(node, step - 1);
        return session.timeline().state(node, step).entrySet().stream()
                .filter(field -> !field.getValue().equals(before.get(field.getKey())))
                .count();
    }

    private void effect(String line) {
        screen.show(Style.EFFECT, "      " + line);
    }

    /** Shows a step as the cause of another one. */
    void cause(int step) {
        Event event = session.timeline().step(step).scheduled();
        screen.show(Style.EVENT, "      because of step " + step + ": " + event.line());
    }

    /** Shows the current position. */
    void where() {
        Timeline timeline = session.timeline();
        int at = session.position();
        text(at == 0
                ? "at the beginning of " + steps(timeline.size())
                : "after step " + at + " of " + timeline.size() + ": " + timeline.step(at).scheduled().line());
        if (at < timeline.size()) {
            text("next: " + timeline.step(at + 1).scheduled().line());
        } else {
            arrived();
        }
    }

    static String steps(int count) {
        return Quantity.of(count, "step");
    }

    /** Shows the outcome if the session is at the end of the execution. Shows the details only once. */
    void arrived() {
        Timeline timeline = session.timeline();
        if (session.position() < timeline.size()) {
            return;
        }
        boolean first = announced != session.edits();
        announced = session.edits();
        if (timeline.violation() != null) {
            screen.show(Style.ALERT, timeline.violation().headline());
            if (first) {
                timeline.violation().nodes().forEach(node -> text("  " + line(node, session.position())));
            }
        } else if (timeline.outcome() instanceof Outcome.Unsupported rejected) {
            screen.show(Style.ALERT, "unsupported: " + rejected.uncontrolled().what());
            note("  fix: " + rejected.uncontrolled().remedy());
        }
    }

    /** Shows the states of all nodes after a step, one line each. */
    void states(int step) {
        session.nodes().forEach(node -> text(line(node, step)));
    }

    /** Shows a node's state after a step, one line per field. */
    void state(String node, int step) {
        session.checkNode(node);
        text(node + " " + condition(node, step));
        fields(node, step).forEach((field, value) -> text("  " + field + ": " + value));
    }

    private String line(String node, int step) {
        String fields = fields(node, step).entrySet().stream()
                .map(e -> e.getKey() + "=" + e.getValue())
                .collect(Collectors.joining(" "));
        return node + " " + condition(node, step) + (fields.isEmpty() ? "" : " " + fields);
    }

    private String condition(String node, int step) {
        Map<String, String> state = session.timeline().state(node, step);
        if (state.isEmpty()) {
            return "has not booted";
        }
        return state.get(Timeline.UP).equals("true") ? "up" : "down";
    }

    private Map<String, String> fields(String node, int step) {
        Map<String, String> fields = new LinkedHashMap<>(session.timeline().state(node, step));
        fields.remove(Timeline.UP);
        return fields;
    }

    /** Shows the effect of a change on the later events. */
    void rest() {
        List<TimelineEntry> script = session.timeline().script();
        List<TimelineEntry> after = script.stream().filter(e -> !e.done() || e.step() > session.position()).toList();
        List<TimelineEntry> skipped = after.stream().filter(TimelineEntry::skipped).toList();
        long done = after.stream().filter(TimelineEntry::done).count();
        if (done + skipped.size() == 0) {
            return;
        }
        note("the rest of the schedule: " + done + " of " + Quantity.of(after.size(), "event")
                + (done == 1 ? " still happens" : " still happen")
                + (skipped.isEmpty() ? ""
                        : ", " + skipped.size() + " cannot, starting with '" + skipped.get(0).event().line() + "'")
                + "; at the end, after step " + session.timeline().size() + ", "
                + DebugSession.ending(session.timeline()));
    }
}
