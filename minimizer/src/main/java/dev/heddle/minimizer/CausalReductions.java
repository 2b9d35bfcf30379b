package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.fault.Reset;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The removals of scattered events that belong together by their causes. Only schedules in asynchronous time have
 * causes.
 *
 * @param faults the kinds of fault that may be inserted
 */
record CausalReductions(Set<Move> faults) {
    List<Reduction> all() {
        return List.of(this::overtakingAt, CausalReductions::withoutEffectsAt);
    }

    private Stream<Candidate> overtakingAt(Execution current, int index) {
        List<Event> events = overtaking(current, index);
        return events.equals(current.events()) ? Stream.empty()
                : DeltaDebugging.MATCHINGS.stream().map(matching -> Candidate.of(current, events, matching));
    }

    private static Stream<Candidate> withoutEffectsAt(Execution current, int index) {
        if (current.simulated()) {
            return Stream.empty();
        }
        List<Event> events = withoutEffects(current, index);
        boolean hasEffects = events.size() < current.events().size() - 1;
        return hasEffects ? Stream.of(Candidate.of(current, events, Matching.IN_TURN)) : Stream.empty();
    }

    /** Removes an event and its causal successors, which would otherwise match later messages of the same kind. */
    static List<Event> withoutEffects(Execution current, int index) {
        Set<Integer> removed = new HashSet<>(Set.of(index));
        for (int i = index + 1; i < current.steps().size(); i++) {
            if (removed.contains(current.steps().get(i).cause())) {
                removed.add(i);
            }
        }
        boolean causesViolation = removed.contains(current.steps().size() - 1);
        return Edits.without(current.events(), i -> causesViolation ? i == index : removed.contains(i));
    }

    /** Replaces the deliveries that only drain the queue ahead of a message with a single connection reset. */
    List<Event> overtaking(Execution current, int index) {
        List<Event> events = new ArrayList<>(current.events());
        int cause = current.steps().get(index).cause();
        Reset reset = resetOf(events.get(index));
        if (cause < 0 || reset == null) {
            return events;
        }
        boolean removedAny = events.subList(cause, index).removeIf(event -> reset.equals(resetOf(event)));
        if (!removedAny || faults.stream().noneMatch(move -> move.insertions(current.nodes()).contains(reset))) {
            return current.events();
        }
        events.add(cause, reset);
        return events;
    }

    private static @Nullable Reset resetOf(Event event) {
        return event instanceof Deliver deliver
                ? new Reset(Event.nodeOf(deliver.message().from()), deliver.message().receivingNode())
                : null;
    }
}
