package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The changes to a list of events from which candidates are built. */
final class Edits {
    private Edits() {}

    /**
     * Returns the events except those at the given indices. Removing a preemption also removes the delay of its resume
     * step, and later resumptions at its location are renumbered.
     */
    static List<Event> without(List<Event> events, IntPredicate removed) {
        List<Event> kept = IntStream.range(0, events.size()).filter(removed.negate()).mapToObj(events::get).toList();
        return Waits.renumbered(events, kept);
    }

    /** Returns a copy of the list with the event at the given index replaced. */
    static List<Event> replacing(List<Event> events, int index, Event... replacements) {
        List<Event> changed = new ArrayList<>(events);
        changed.remove(index);
        changed.addAll(index, List.of(replacements));
        return changed;
    }

    /** Returns the timed events, delaying those from the given index onward. */
    static List<Event> shifted(List<Event> events, int from, long nanos) {
        List<Event> moved = new ArrayList<>(events);
        moved.subList(from, moved.size()).replaceAll(event -> new At(event.atNanos() + nanos, At.plain(event)));
        return moved;
    }

    static List<Event> moved(List<Event> events, int from, int to) {
        List<Event> changed = new ArrayList<>(events);
        changed.add(to, changed.remove(from));
        return changed;
    }
}
