package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.external.End;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.List;

/**
 * A pass that removes single events, and each fault together with the event that ends it. If this pass finds nothing,
 * the execution is 1-minimal.
 */
final class Singles extends SweepPass {
    Singles() {
        super("single events");
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        List<Event> events = current.events();
        if (At.plain(events.get(index)) instanceof End) {
            // Removing the end event has no effect, because a simulated-time schedule is always written with one.
            return List.of();
        }
        Matching[] matchings = Matching.SELECTIVE.toArray(Matching[]::new);
        List<Candidate> candidates = new ArrayList<>(Removal.of(current, Removal.indices(index), matchings));
        for (int later = index + 1; later < events.size(); later++) {
            if (events.get(later).ends(events.get(index))) {
                candidates.addAll(Removal.of(current, Removal.indices(index, later), Matching.EQUAL));
            }
        }
        return candidates;
    }
}
