package dev.heddle.report.export;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.run.NodeChange.FieldChange;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.report.DiagramStep;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.SpaceTime.Fate;
import dev.heddle.report.SpaceTime.Lane;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A Mermaid sequence diagram, for issue trackers. Messages are drawn where they arrive or are lost. Long executions are
 * cut to their last steps, because Mermaid renders at most 50,000 characters.
 */
public final class Mermaid implements Export {
    private static final int MAX_CHARACTERS = 40_000;
    private static final int MAX_TEXT = 70;
    private static final int MAX_CHANGES = 110;
    private static final int MAX_DETAIL = 400;
    private static final String VIOLATION_COLOR = "rgb(255, 214, 210)";

    @Override
    public String write(SpaceTime execution) {
        return new Drawing(execution).text();
    }

    private static final class Drawing {
        private final SpaceTime execution;
        private final Map<String, String> names = new LinkedHashMap<>();
        /** The indexes of the messages that never arrived, by the step that ended them. */
        private final Map<Integer, List<Integer>> lost = new HashMap<>();

        Drawing(SpaceTime execution) {
            this.execution = execution;
            for (Lane lane : execution.lanes()) {
                names.put(lane.name(), "p" + names.size());
            }
            for (int i = 0; i < execution.messages().size(); i++) {
                int ended = execution.messages().get(i).ended();
                boolean message = execution.messages().get(i).delivery() instanceof Deliver
                        && !execution.messages().get(i).internal();
                if (message && ended > 0 && execution.fate(i) != Fate.DELIVERED) {
                    lost.computeIfAbsent(ended, number -> new ArrayList<>()).add(i);
                }
            }
        }

        String text() {
            StringBuilder head = new StringBuilder("sequenceDiagram\n");
            for (Lane lane : execution.lanes()) {
                head.append(lane.client() ? "  actor " : "  participant ").append(names.get(lane.name())).append(" as ")
                        .append(escaped(lane.name(), MAX_TEXT)).append('\n');
            }
            String foot = foot();
            List<String> steps = execution.steps().stream().map(this::step).toList();
            int first = steps.size();
            int length = head.length() + foot.length();
            while (first > 0 && length + steps.get(first - 1).length() <= MAX_CHARACTERS) {
                length += steps.get(--first).length();
            }
            if (first > 0) {
                head.append(acrossAll(Quantity.of(first, "earlier step is", "earlier steps are") + " left out"));
            }
            return head + String.join("", steps.subList(first, steps.size())) + foot;
        }

        private String foot() {
            return execution.violation() == null
                    ? ""
                    : "  rect " + VIOLATION_COLOR + "\n"
                            + over(execution.violation().invariant() + " is violated: "
                                    + execution.violation().detail(), MAX_DETAIL)
                            + "  end\n";
        }

        private String step(DiagramStep step) {
            if (execution.isQuiet(step)) {
                return "";
            }
            StringBuilder lines = new StringBuilder();
            long nanos = step.record().nanos();
            String number = step.number() + ". " + (nanos == Event.UNTIMED ? "" : "(" + Form.seconds(nanos) + ") ");
            if (step.record().event() instanceof Deliver deliver) {
                Envelope message = deliver.message();
                lines.append(arrow(message.from(), "->>", message.to(), number + message.text()));
            } else if (step.lane() == null) {
                lines.append(acrossAll(number + execution.words(step)));
            } else {
                lines.append(note(step.lane(), number + execution.words(step)));
            }
            for (int message : lost.getOrDefault(step.number(), List.of())) {
                Envelope envelope = SpaceTime.envelope(execution.messages().get(message).delivery());
                lines.append(arrow(
                        envelope.from(), "-x", envelope.to(), execution.fate(message) + " " + envelope.text()));
            }
            step.record().output().answers()
                    .forEach(a -> lines.append(arrow(a.from(), "-->>", a.client(), a.text())));
            String changes = changes(step);
            if (!changes.isEmpty()) {
                lines.append(note(step.lane(), changes));
            }
            if (execution.preemptedAt(step) != null) {
                lines.append(note(step.lane(), "preempted at " + execution.preemptedAt(step)));
            }
            return lines.toString();
        }

        private static String changes(DiagramStep step) {
            return step.record().node() == null
                    ? ""
                    : step.record().node().fields().stream()
                            .filter(FieldChange::replaced)
                            .map(change -> change.field() + " " + change.before() + " \u2192 " + change.after())
                            .collect(Collectors.joining(", "));
        }

        private String arrow(String from, String arrow, String to, String text) {
            return "  " + name(from) + arrow + name(to) + ": " + escaped(text, MAX_TEXT) + "\n";
        }

        private String note(String lane, String text) {
            return "  Note over " + names.get(lane) + ": " + escaped(text, MAX_CHANGES) + "\n";
        }

        private String acrossAll(String text) {
            return over(text, MAX_CHANGES);
        }

        private String over(String text, int longest) {
            List<String> all = List.copyOf(names.values());
            String over = all.size() == 1 ? all.get(0) : all.get(0) + "," + all.get(all.size() - 1);
            return "  Note over " + over + ": " + escaped(text, longest) + "\n";
        }

        private String name(String actor) {
            String own = names.get(actor);
            return own != null ? own : names.get(actor.substring(0, Math.max(0, actor.indexOf('/'))));
        }

        /** Truncates text and escapes Mermaid and HTML metacharacters as numeric entities. */
        private static String escaped(String text, int longest) {
            StringBuilder out = new StringBuilder();
            Excerpt.of(text, longest).codePoints().forEach(c -> {
                if (Character.isLetterOrDigit(c) || " .,=()[]/_+-\u2192\u2026".indexOf(c) >= 0) {
                    out.appendCodePoint(c);
                } else {
                    out.append('#').append(c).append(';');
                }
            });
            return out.toString();
        }
    }
}
