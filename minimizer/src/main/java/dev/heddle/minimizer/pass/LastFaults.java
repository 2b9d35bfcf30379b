package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A pass that keeps only the last few events, and tries them on a system that has just started.
 *
 * <p>Earlier faults often only decide which node has a role, or the phase of the periodic timers. Removing them one by
 * one changes both, so this pass also tries other node names and other seeds.
 */
final class LastFaults extends ListPass {

    private static final int MAX_KEPT = 4;
    private static final int SEEDS = 4;
    /** The time of the first event that is kept, unless it is already earlier. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);

    LastFaults() {
        super("last faults");
    }

    @Override
    List<Candidate> candidates(Execution current) {
        List<Event> events = current.events();
        Header header = current.schedule().header();
        List<Candidate> candidates = new ArrayList<>();
        for (int kept = 1; kept <= MAX_KEPT && events.size() > MAX_KEPT + 1; kept++) {
            List<Event> last = moved(events.subList(events.size() - 1 - kept, events.size()));
            for (int seed = 0; seed < SEEDS; seed++) {
                for (int turn = 0; turn < current.nodes().size(); turn++) {
                    candidates.add(new Candidate(new Schedule(header.withSeed(header.seed() + seed),
                            rotated(last, current.nodes(), turn)), Matching.EQUAL));
                }
            }
        }
        return candidates;
    }

    private static List<Event> moved(List<Event> events) {
        long earlier = Math.max(0, events.get(0).atNanos() - START_NANOS);
        return EventShape.shifted(events, 0, -earlier);
    }

    private static List<Event> rotated(List<Event> events, List<String> nodes, int turn) {
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            names.put(nodes.get(i), nodes.get((i + turn) % nodes.size()));
        }
        return events.stream().map(EventShape.renaming(names)).toList();
    }
}
