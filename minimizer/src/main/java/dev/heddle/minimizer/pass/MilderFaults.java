package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.List;

/**
 * A pass that replaces faults with {@linkplain Event#milderForms milder} ones, such as a connection reset instead of a
 * partition.
 */
final class MilderFaults extends SweepPass {
    MilderFaults() {
        super("milder faults");
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        List<Event> events = current.events();
        List<Candidate> candidates = new ArrayList<>();
        for (Event milder : events.get(index).milderForms()) {
            List<Event> changed = new ArrayList<>(events);
            changed.set(index, milder);
            candidates.add(Candidate.of(current, changed, Matching.EQUAL));
            for (int later = index + 1; later < events.size(); later++) {
                if (events.get(later).ends(events.get(index))) {
                    List<Event> shorter = new ArrayList<>(changed);
                    shorter.remove(later);
                    candidates.add(Candidate.of(current, shorter, Matching.EQUAL));
                    break;
                }
            }
        }
        return candidates;
    }
}
