package dev.heddle.debugger;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.NodeState;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A whole execution. Steps are numbered from 1; step 0 is the time before the first.
 *
 * @param script the events that the execution followed, with their step numbers
 */
public record Timeline(List<StepRecord> steps, List<TimelineEntry> script, Outcome outcome) {
    /** The synthetic field that indicates whether a node is up. */
    public static final String UP = "up";

    /** Returns the number of steps. */
    public int size() {
        return steps.size();
    }

    public StepRecord step(int step) {
        return steps.get(step - 1);
    }

    /** Returns a node's fields after a step, {@link #UP} first; empty before the node first ran. */
    public Map<String, String> state(String node, int step) {
        for (int i = step; i > 0; i--) {
            if (node.equals(step(i).nodeName())) {
                NodeState state = step(i).node().after();
                Map<String, String> fields = new LinkedHashMap<>();
                fields.put(UP, Boolean.toString(state.up()));
                state.visibleFields().forEach((field, value) -> fields.put(field, Escapes.escape(value)));
                return fields;
            }
        }
        return Map.of();
    }

    /** Returns the violation at the end, or null. */
    public Violation violation() {
        return outcome instanceof Outcome.Violated violated ? violated.violation() : null;
    }

    /** Returns true if the execution ran to its end without a violation or uncontrolled behavior. */
    public boolean passed() {
        return outcome instanceof Outcome.Passed;
    }

    /** Returns the schedule's events up to a step, without automatic steps. */
    public List<Event> chosen(int upTo) {
        return steps.subList(0, upTo).stream().filter(StepRecord::chosen).map(StepRecord::scheduled).toList();
    }

    /** Returns the step number of the n-th executed schedule event, or 0 if fewer than n were executed. */
    int stepChosen(int n) {
        int seen = 0;
        for (int step = 1; step <= steps.size(); step++) {
            seen += step(step).chosen() ? 1 : 0;
            if (seen == n) {
                return step;
            }
        }
        return 0;
    }

    /** Returns the script events that come after a step, whether or not they are possible. */
    List<Event> remaining(int after) {
        return script.stream().skip(nextEntry(after)).map(TimelineEntry::event).toList();
    }

    /** Returns the index of the script's first entry after a step. */
    public int nextEntry(int after) {
        int next = 0;
        for (int i = 0; i < script.size(); i++) {
            if (script.get(i).done() && script.get(i).step() <= after) {
                next = i + 1;
            }
        }
        return next;
    }

    /** Returns the kinds of all messages, timers and tasks, in the order in which they appeared. */
    public Set<String> kinds() {
        Set<String> kinds = new LinkedHashSet<>();
        steps.forEach(step -> step.output().sent().forEach(event -> kinds.add(Kinds.of(event))));
        return kinds;
    }

    /** Returns every field that a node has ever exposed. */
    public Set<String> fields(String node) {
        Set<String> fields = new LinkedHashSet<>();
        steps.stream().filter(step -> node.equals(step.nodeName())).forEach(step -> {
            fields.add(UP);
            fields.addAll(step.node().after().visibleFields().keySet());
        });
        return fields;
    }

    /**
     * Returns the steps that led to an event, latest first.
     *
     * @param what the event, which is pending after step {@code at} or happened in the next one
     */
    public List<Integer> causes(Event what, int at) {
        Map<Event, Integer> origins = new HashMap<>();
        for (int step = 1; step <= at; step++) {
            for (Event sent : step(step).output().sent()) {
                origins.put(sent, step);
            }
        }
        List<Integer> causes = new ArrayList<>();
        Integer step = origins.get(EventShape.handover(what));
        while (step != null) {
            causes.add(step);
            step = origins.get(EventShape.handover(step(step).event()));
        }
        return causes;
    }
}
