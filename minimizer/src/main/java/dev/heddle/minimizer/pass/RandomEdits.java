package dev.heddle.minimizer.pass;

import dev.heddle.harness.fault.Move;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Mutation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A mutation that inserts events that could have happened, and may also remove one event and move one. */
final class RandomEdits implements Mutation {
    private static final int MAX_INSERTIONS = 3;
    /**
     * The probability of a removal after an insertion. Without an insertion, a shrunk execution needs all its events.
     */
    private static final double REPLACEMENT = 0.4;
    /** The probability that an inserted event is a fault, if faults are allowed. */
    private static final double FAULT = 0.15;

    private final Set<Move> faults;

    /** @param faults the fault kinds that may be inserted */
    RandomEdits(Set<Move> faults) {
        this.faults = Set.copyOf(faults);
    }

    @Override
    public Candidate mutate(Execution current, Rng rng) {
        List<Event> events = new ArrayList<>(current.events());
        int inserted = rng.nextInt(MAX_INSERTIONS + 1);
        boolean replaces = inserted > 0 && rng.chance(REPLACEMENT);
        for (int i = 0; i < inserted; i++) {
            int index = rng.nextInt(current.events().size() + 1);
            List<List<Event>> possible = !faults.isEmpty() && rng.chance(FAULT)
                    ? EventShape.insertions(current.nodes(), faults)
                    : pending(current, index);
            if (!possible.isEmpty()) {
                events.addAll(Math.min(index, events.size()), possible.get(rng.nextInt(possible.size())));
            }
        }
        if (replaces && !events.isEmpty()) {
            events.remove(rng.nextInt(events.size()));
        }
        if ((inserted == 0 || rng.chance(0.3)) && !events.isEmpty()) {
            Event moved = events.remove(rng.nextInt(events.size()));
            events.add(rng.nextInt(events.size() + 1), moved);
        }
        return Candidate.of(current, events, rng.chance(0.3) ? Matching.EQUAL : Matching.FIRST_OF_KIND);
    }

    /** Returns the messages, timers and tasks that are pending before an event. */
    private static List<List<Event>> pending(Execution current, int index) {
        Set<Event> pending = new LinkedHashSet<>();
        for (int i = 0; i < index; i++) {
            pending.addAll(current.steps().get(i).created());
            pending.remove(current.events().get(i));
        }
        return pending.stream().map(List::of).toList();
    }
}
