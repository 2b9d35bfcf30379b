package dev.heddle.minimizer;

import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScriptLine;
import dev.heddle.harness.support.text.Quantity;
import java.util.Collections;
import java.util.List;

/**
 * An execution that ended in a violation.
 *
 * @param schedule the events that were executed; a strict replay repeats the execution
 * @param steps the causal relations of each event
 * @param recoveryPhaseEvents the events after faults stopped (the recovery phase), if a safety violation occurred in
 *     that phase; otherwise empty
 * @param length the total number of steps that were run, including those that the schedule does not list
 */
public record Execution(
        List<String> nodes, Schedule schedule, Violation violation, List<Step> steps, List<Event> recoveryPhaseEvents,
        long length) {
    public Execution {
        nodes = List.copyOf(nodes);
        steps = List.copyOf(steps);
        recoveryPhaseEvents = List.copyOf(recoveryPhaseEvents);
        if (steps.size() != schedule.events().size()) {
            throw new IllegalArgumentException("expected one step per event, but got " + steps.size() + " for "
                    + Quantity.of(schedule.events().size(), "event"));
        }
    }

    /** Returns an execution whose events have no known causal relations, as in simulated time. */
    public static Execution of(List<String> nodes, Schedule schedule, Violation violation, long length) {
        return new Execution(nodes, schedule, violation, Collections.nCopies(schedule.events().size(), Step.UNRELATED),
                List.of(), length);
    }

    /** Returns the events of the schedule. */
    public List<Event> events() {
        return schedule.events();
    }

    boolean isScript() {
        return schedule.isScript();
    }

    /** Returns true for a script whose service keeps nothing in memory. */
    boolean isStatelessScript() {
        return events().stream()
                .anyMatch(event -> event instanceof ScriptLine line && line.word() == ScriptLine.Keyword.STATE);
    }

    boolean hasLoad() {
        return simulated() && Load.in(events()).isPresent();
    }

    boolean simulated() {
        return schedule.header().timing().simulated();
    }
}
