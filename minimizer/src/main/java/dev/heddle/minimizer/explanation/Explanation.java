package dev.heddle.minimizer.explanation;

import dev.heddle.harness.fault.Boot;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.NodeChange.FieldChange;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Explains an execution that ended in a violation: each event in words, then where it went wrong.
 *
 * <p>For a seeded bug, it names the first step that differs from a run without the bug. Otherwise it lists the nodes'
 * final state, with the step that last changed each field.
 */
public final class Explanation {
    /** The number of leading and trailing steps of a fair end to show. */
    private static final int FAIR_END_HEAD = 30;
    private static final int FAIR_END_TAIL = 10;

    private final List<StepRecord> steps;
    private final List<String> nodes;
    private final Outcome.Violated end;
    private final BitSet quiet;
    private final StepWords words;

    public Explanation(ExecutionRecord execution, Outcome.Violated end) {
        steps = execution.steps();
        nodes = end.violation().nodes().isEmpty() ? execution.nodes() : end.violation().nodes();
        this.end = end;
        quiet = execution.quiet();
        words = new StepWords(steps);
    }

    /** Returns the explanation, ending with the nodes' final state. */
    public List<String> lines() {
        List<String> lines = story();
        addState(lines);
        return lines;
    }

    private void addState(List<String> lines) {
        lines.add("");
        lines.add(end.liveness()
                ? "The property was not satisfied in time. State at the end (step of last change):"
                : "State at the end (step of last change):");
        for (String node : nodes) {
            lines.add("- " + node + ": " + String.join(", ", since(node)));
        }
    }

    /**
     * Returns the explanation, compared with an execution without the bug.
     *
     * @param right the same schedule without the bug
     * @param bug the name of the bug
     */
    public List<String> linesAgainst(ExecutionRecord right, String bug) {
        FirstDifference first = firstDifference(right, bug).orElse(null);
        if (first == null) {
            return lines();
        }
        List<String> lines = story();
        lines.add("");
        lines.add("It first goes wrong at step " + first.event() + ": " + first.happening() + ".");
        if (first.absent()) {
            lines.add("- Without " + bug + " this does not happen at all.");
        } else {
            lines.add("- With " + bug + ": " + first.with());
            lines.add("- Without it: " + first.without());
        }
        if (end.liveness()) {
            addState(lines);
        }
        return lines;
    }

    /**
     * Returns the first step that differs from an execution without the bug, if any does.
     *
     * @param right the same schedule without the bug
     * @param bug the name of the bug
     */
    public Optional<FirstDifference> firstDifference(ExecutionRecord right, String bug) {
        List<StepRecord> others = right.steps();
        Set<String> ignored = fieldsThatDifferFromTheStart(others);
        int same = 0;
        while (same < steps.size() && same < others.size() && same(steps.get(same), others.get(same), ignored)) {
            same++;
        }
        if (same == steps.size()) {
            return Optional.empty();
        }
        StepRecord wrong = steps.get(same);
        StepRecord other = same == others.size() ? null : others.get(same);
        String happening = happening(wrong.event());
        if (other == null || !other.event().equals(wrong.event())) {
            return Optional.of(new FirstDifference(
                    same + 1, happening, bug, true, words.effects(wrong), "", Map.of()));
        }
        // If only the contents of messages differ, they are shown whole.
        boolean inKinds = !words.effects(wrong).equals(words.effects(other));
        UnaryOperator<String> shown = inKinds ? EventShape::kind : UnaryOperator.identity();
        return Optional.of(new FirstDifference(
                same + 1, happening, bug, false, words.effects(wrong, shown), words.effects(other, shown),
                state(other)));
    }

    private static boolean same(StepRecord step, StepRecord other, Set<String> ignored) {
        return step.event().equals(other.event())
                && Objects.equals(step.nodeName(), other.nodeName())
                && step.output().sent().equals(other.output().sent())
                && step.output().answers().equals(other.output().answers())
                && state(step, ignored).equals(state(other, ignored));
    }

    private static Map<String, String> state(StepRecord step) {
        return step.node() == null ? Map.of() : step.node().after().visibleFields();
    }

    private static Map<String, String> state(StepRecord step, Set<String> ignored) {
        Map<String, String> state = new HashMap<>(state(step));
        state.keySet().removeAll(ignored);
        return state;
    }

    /** Returns the fields that already differ at boot, which the comparison ignores. */
    private Set<String> fieldsThatDifferFromTheStart(List<StepRecord> others) {
        Set<String> fields = new HashSet<>();
        for (int i = 0; i < Math.min(steps.size(), others.size()); i++) {
            if (steps.get(i).event() instanceof Boot) {
                Map<String, String> other = state(others.get(i));
                state(steps.get(i)).forEach((field, value) -> {
                    if (!value.equals(other.get(field))) {
                        fields.add(field);
                    }
                });
            }
        }
        return fields;
    }

    private List<String> story() {
        List<String> lines = new ArrayList<>();
        int fairEnd = EventShape.fairEnd(steps.stream().map(StepRecord::event).toList());
        int folded = fairEnd < 0 ? steps.size() : fairEnd + 1 + FAIR_END_HEAD;
        int unfolded = steps.size() - FAIR_END_TAIL;
        int i = 0;
        while (i < steps.size()) {
            if (i == folded && folded + 1 < unfolded) {
                lines.add((folded + 1) + "-" + unfolded + ". " + Quantity.of(unfolded - folded, "more step")
                        + " that follow automatically.");
                i = unfolded;
            }
            if (quiet.get(i)) {
                int until = quiet.nextClearBit(i);
                lines.add((i + 1) + "-" + until + ". " + Quantity.of(until - i, "step")
                        + " that change no state, until " + Form.seconds(steps.get(until - 1).nanos()) + ".");
                i = until;
            }
            int from = i;
            List<String> booted = new ArrayList<>();
            while (i < steps.size() && steps.get(i).event() instanceof Boot boot) {
                booted.add(boot.node());
                i++;
            }
            if (booted.isEmpty()) {
                StepRecord step = steps.get(i++);
                String effects = words.effects(step);
                // Say "nothing changes" only for deliveries; for commands and faults it is normal.
                boolean silent = effects.equals(StepWords.NOTHING) && !(step.event() instanceof Event.Delivery);
                lines.add(i + ". " + time(step) + happening(step.event()) + (silent ? "" : ": " + effects) + ".");
            } else {
                lines.add(booted.size() == 1
                        ? i + ". " + booted.get(0) + " starts."
                        : (from + 1) + "-" + i + ". " + String.join(", ", booted) + " start.");
            }
        }
        lines.add(end.violation().invariant() + " is violated: " + end.violation().detail() + ".");
        return lines;
    }

    private static String time(StepRecord step) {
        return step.nanos() == Event.UNTIMED ? "" : "[" + Form.seconds(step.nanos()) + "] ";
    }

    private static String happening(Event event) {
        return event.words(UnaryOperator.identity());
    }

    /** Returns each field of a node at the end, with the event that gave the field its value. */
    private List<String> since(String node) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, Integer> events = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            if (node.equals(steps.get(i).nodeName())) {
                for (FieldChange change : steps.get(i).node().fields()) {
                    if (change.after() == null) {
                        values.remove(change.field());
                    } else {
                        values.put(change.field(), change.after());
                        events.put(change.field(), i + 1);
                    }
                }
            }
        }
        List<String> since = new ArrayList<>();
        values.forEach((field, value) -> since.add(field + " " + value + " (" + events.get(field) + ")"));
        return since;
    }
}
