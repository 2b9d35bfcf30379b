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
import java.util.Objects;

/**
 * A pass that removes one or two nodes from the cluster, with all events that involve them. The last nodes take over
 * their names.
 *
 * <p>It also tries removing two nodes together, since a violation with four nodes may be possible with two but not with
 * three.
 */
final class FewerNodes extends ListPass {
    FewerNodes() {
        super("fewer nodes");
    }

    @Override
    List<Candidate> candidates(Execution current) {
        int count = current.nodes().size();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = count - 1; i >= 0 && count > 1; i--) {
            candidates.addAll(without(current, List.of(i)));
        }
        for (int i = count - 1; i >= 0 && count > 2; i--) {
            for (int j = i - 1; j >= 0; j--) {
                candidates.addAll(without(current, List.of(i, j)));
            }
        }
        return candidates;
    }

    private static List<Candidate> without(Execution current, List<Integer> removed) {
        List<String> nodes = current.nodes();
        int left = nodes.size() - removed.size();
        Header smaller = current.schedule().header().withNodes(left);
        Map<String, String> names = new HashMap<>();
        int mover = left;
        for (int free = 0; free < left; free++) {
            if (removed.contains(free)) {
                while (removed.contains(mover)) {
                    mover++;
                }
                names.put(nodes.get(mover++), nodes.get(free));
            }
        }
        List<Event> events = current.events();
        for (int i : removed) {
            events = events.stream()
                    .map(e -> e.withoutNode(nodes.get(i)))
                    .filter(Objects::nonNull)
                    .toList();
        }
        Schedule schedule = new Schedule(smaller, names.isEmpty()
                ? events
                : events.stream().map(EventShape.renaming(names)).toList());
        return Matching.SELECTIVE.stream().map(m -> new Candidate(schedule, m)).toList();
    }
}
