package dev.heddle.debugger;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Similarity;
import dev.heddle.minimizer.EventShape;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;

/** Parses a stop condition: a message kind, an event or its first word, a field, a condition, or {@code violation}. */
public final class StopParser {
    private static final String VIOLATION = "violation";

    private StopParser() {}

    public static Stop parse(String text, DebugSession session) {
        String word = text.indexOf(' ') < 0 ? text : text.substring(0, text.indexOf(' '));
        if (text.equals(VIOLATION)) {
            return new Stop(text, (timeline, step) -> step == timeline.size() && timeline.violation() != null);
        } else if (isTime(text)) {
            return atTime(text, session);
        } else if (EventParser.verbs().contains(word)) {
            Event event = word.equals(text) ? null : event(text, session);
            return new Stop(text, (timeline, step) -> event == null
                    ? timeline.step(step).event().line().startsWith(word + " ")
                    : timeline.step(step).event().equals(event) || timeline.step(step).scheduled().equals(event));
        }
        Condition condition = Condition.of(text);
        String subject = condition == null ? text : condition.subject();
        String node = nodeOf(subject, session);
        if (node == null && condition == null) {
            String kind = kind(text, session);
            return new Stop(kind, (timeline, step) -> Kinds.of(timeline.step(step).event()).equals(kind));
        } else if (node == null) {
            String name = subject.replaceFirst("\\..*", "");
            throw new DebuggerException("unknown node '" + name + "' in '" + subject + "'"
                    + hint(name, session.nodes()) + "; use a condition like n1.term>=2");
        }
        return ofField(node, checkedField(node, subject.substring(node.length() + 1), session), condition);
    }

    /**
     * Returns a stop condition that matches a step that changes the field or, if a comparison is given, makes it true.
     */
    private static Stop ofField(String node, String field, Condition condition) {
        String text = node + "." + field + (condition == null ? "" : condition.operator() + condition.value());
        return new Stop(text, (timeline, step) -> {
            String before = timeline.state(node, step - 1).get(field);
            String after = timeline.state(node, step).get(field);
            return node.equals(timeline.step(step).nodeName()) && (condition == null
                    ? !Objects.equals(before, after)
                    : condition.holds(after) && !condition.holds(before));
        });
    }

    private static boolean isTime(String text) {
        return text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?s");
    }

    /** Returns a stop condition that matches the first step at or after the given time. */
    private static Stop atTime(String text, DebugSession session) {
        if (!session.timed()) {
            throw new DebuggerException("cannot stop at " + text + ": this schedule does not use simulated time");
        }
        long nanos = new Form("12.5s").nanos(text);
        return new Stop(text, (timeline, step) -> timeline.step(step).nanos() >= nanos
                && (step == 1 || timeline.step(step - 1).nanos() < nanos));
    }

    private static Event event(String line, DebugSession session) {
        try {
            Event event = Faults.VOCABULARY.parse(line);
            event.nodes().forEach(session::checkNode);
            return event;
        } catch (IllegalArgumentException e) {
            throw new DebuggerException(e.getMessage());
        }
    }

    /** Checks the syntax of a message kind, which need not have occurred yet. */
    private static String kind(String text, DebugSession session) {
        if (!text.equals(EventShape.kind(text))) {
            throw new DebuggerException("cannot stop at '" + text + "'; specify a message type (VoteReply), a condition"
                    + " (n1.term>=2) or an event (crash n2)");
        } else if (session.nodes().contains(text) && !session.timeline().kinds().contains(text)) {
            throw new DebuggerException("'" + text + "' is a node; use one of its fields (" + text + ".FIELD), or an"
                    + " event (crash " + text + ")");
        }
        return text;
    }

    /**
     * Returns a warning if the stop condition names a kind or a field that has not appeared yet, or an empty string.
     */
    public static String unseen(Stop stop, DebugSession session) {
        Timeline timeline = session.timeline();
        String node = nodeOf(stop.text(), session);
        if (node != null) {
            return timeline.fields(node).isEmpty() ? node + " has no fields yet" : "";
        }
        boolean isKind = stop.text().equals(EventShape.kind(stop.text())) && !stop.text().equals(VIOLATION)
                && !EventParser.verbs().contains(stop.text()) && !isTime(stop.text());
        return !isKind || timeline.kinds().contains(stop.text())
                ? ""
                : "there is no message, timer or task of kind '" + stop.text() + "' yet"
                        + hint(stop.text(), timeline.kinds());
    }

    /** Returns the longest node name before a dot at the beginning of the text, or null. */
    private static String nodeOf(String text, DebugSession session) {
        return session.nodes().stream()
                .filter(node -> text.startsWith(node + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    private static String checkedField(String node, String field, DebugSession session) {
        Set<String> known = session.timeline().fields(node);
        if (!known.isEmpty() && !known.contains(field)) {
            throw new DebuggerException(node + " has no field '" + field + "'" + hint(field, known));
        }
        return field;
    }

    /** Returns a suggestion for a misspelt name, and the known names. */
    public static String hint(String given, Collection<String> known) {
        return Similarity.hint(given, known)
                + (known.isEmpty() ? "" : " (known: " + String.join(", ", known) + ")");
    }
}
